package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableSet;
import gcounter.maelstrom.cluster.fault.FaultKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One test of a {@link Simulation}. The seed also picks the number of clients and the size of the deltas. */
record Setup(Design design, Set<Mistake> mistakes, Set<FaultKind> faults, long seed) {
    /** Nodes with mistakes of one design, under the faults that expose them. */
    static Setup of(long seed, Mistake... mistakes) {
        Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
        Stream.of(mistakes).forEach(mistake -> faults.addAll(mistake.faults));
        return new Setup(mistakes[0].design, ImmutableSet.copyOf(mistakes), faults, seed);
    }

    /** The adds of other nodes would hide that a read lacks one of its own node. */
    List<String> nodes() {
        boolean acknowledgesEarly = mistakes.stream().anyMatch(mistake -> mistake.kind == CauseKind.EARLY_ACK);
        return acknowledgesEarly ? List.of("n0") : List.of("n0", "n1", "n2");
    }

    /** Polls and the requests for other clients together would hide whether a node retries. */
    int clients() {
        boolean failsWhileItPolls = design == Design.POLLED_KEYS && availability() != null;
        return nodes().size() * (seed % 2 == 0 || failsWhileItPolls ? 1 : 4);
    }

    boolean largeDeltas() {
        return seed % 4 >= 2;
    }

    /** Correct nodes share seq-kv with a busy neighbour, so that they often fall out of its ring. */
    boolean hasBusyStore() {
        return mistakes.isEmpty();
    }

    /** The fraction of operations that has to succeed, or null. */
    Double availability() {
        return mistakes.stream().anyMatch(Mistake::costsAvailability) ? Double.valueOf(1) : null;
    }

    /** Only nodes that expect losses have timeouts, so that a slow machine gives the others no further mistake. */
    boolean hasTimeouts() {
        boolean losesMessages = faults.contains(FaultKind.LOSS) || faults.contains(FaultKind.KV_OUTAGE)
                || design == Design.ASKS_PEERS || mistakes.contains(Mistake.RESENDS_OLD_TOTAL);
        return losesMessages && Collections.disjoint(mistakes,
                Set.of(Mistake.WAITS_FOR_EVER, Mistake.FLUSHES_WITHOUT_TIMEOUT, Mistake.LOCK_WITHOUT_TIMEOUT));
    }
}
