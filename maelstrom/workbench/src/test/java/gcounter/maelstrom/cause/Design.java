package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableSet;
import gcounter.maelstrom.cluster.fault.FaultKind;

/** How the nodes of a {@link Simulation} share the counter, with the faults that a correct node then tolerates. */
public enum Design {
    /** A CAS loop on one key, and a barrier before each read. */
    SHARED_KEY(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE),
    /** The same loop, but reads rely on sequential consistency, and a barrier runs on a timer. */
    PLAIN_READS(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE),
    /** A CAS loop on each node's own key. A read takes a barrier, and then reads all keys. */
    OWN_KEY(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE),
    /** The same keys, but a read answers from memory. A timer reads the keys, and keeps the last value of each. */
    POLLED_KEYS(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE),
    /** A total in memory, to which the node raises its own key. So a retry is harmless. */
    OWN_TOTAL(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.KV_OUTAGE),
    /** A total in memory. A timer writes it to the node's own key, and reads the others. Clients wait meanwhile. */
    WRITE_BEHIND(FaultKind.PARTITION, FaultKind.PAUSE),
    /** A lock in seq-kv around a read and a write. */
    LOCK(FaultKind.PARTITION, FaultKind.PAUSE),
    /** Totals in memory, sent to the peers on a timer. */
    GOSSIP(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.KV_OUTAGE),
    /** Each delta is sent to the peers once. */
    DELTAS(FaultKind.PAUSE),
    /** A read asks the peers for their totals. */
    ASKS_PEERS(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.LOSS, FaultKind.DUPLICATE);

    final ImmutableSet<FaultKind> tolerated;

    Design(FaultKind... tolerated) {
        this.tolerated = ImmutableSet.copyOf(tolerated);
    }
}
