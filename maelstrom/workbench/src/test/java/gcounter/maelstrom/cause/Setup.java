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

    /**
     * Returns three nodes, or only one if the mistake is an early acknowledgement. That shows as a read below what the
     * node has acknowledged. With three nodes, the adds of the other two would raise the read above that bound.
     */
    List<String> nodes() {
        boolean acknowledgesEarly = mistakes.stream().anyMatch(mistake -> mistake.kind == CauseKind.EARLY_ACK);
        return acknowledgesEarly ? List.of("n0") : List.of("n0", "n1", "n2");
    }

    /**
     * Returns the number of all clients: one or four for each node, by the seed. A node that polls the store and lets
     * operations time out always gets one. With more, its requests for other clients would look like retries, and
     * {@link NoTimeout} could not tell whether it retries.
     */
    int clients() {
        boolean failsWhileItPolls = design == Design.POLLED_KEYS && availability() != null;
        return nodes().size() * (seed % 2 == 0 || failsWhileItPolls ? 1 : 4);
    }

    boolean largeDeltas() {
        return seed % 4 >= 2;
    }

    /**
     * Whether another client writes bursts to seq-kv. The store keeps only its latest states, so a node's reads can
     * then go backwards. Correct nodes get this store, to show that the workbench does not blame them for it.
     */
    boolean hasBusyStore() {
        return mistakes.isEmpty();
    }

    /** The fraction of operations that has to succeed, or null. */
    Double availability() {
        return mistakes.stream().anyMatch(Mistake::costsAvailability) ? Double.valueOf(1) : null;
    }

    /**
     * Whether the node's requests time out. They do only if messages can be lost and a missing timeout is not the
     * mistake under test. Otherwise a timeout that expires for a slow reply could act as a second mistake.
     */
    boolean hasTimeouts() {
        boolean losesMessages = faults.contains(FaultKind.LOSS) || faults.contains(FaultKind.KV_OUTAGE)
                || design == Design.ASKS_PEERS || mistakes.contains(Mistake.RESENDS_OLD_TOTAL);
        return losesMessages && Collections.disjoint(mistakes,
                Set.of(Mistake.WAITS_FOR_EVER, Mistake.FLUSHES_WITHOUT_TIMEOUT, Mistake.LOCK_WITHOUT_TIMEOUT));
    }
}
