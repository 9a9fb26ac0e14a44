package gcounter.daemon.store;

import gcounter.node.store.SeqKv;
import gcounter.services.etcd.StoreSize;
import gcounter.services.kv.Backend;
import java.util.Set;

/**
 * The daemon's seq-kv: a {@link MemoryStore} or an {@link EtcdStore}. One event loop submits, drains and ticks, and any
 * thread may ask for the state. The defaults describe a store that is never full, absent or restored.
 */
public interface Store extends Backend {
    /** Explains {@link #lacksCounter} to a client. */
    String NO_COUNTER = "this node has found no counter in etcd (its log says what to do)";

    @Override
    default Set<String> names() {
        return Set.of(SeqKv.SERVICE);
    }

    /** Called before the first request, and then once a second. */
    default void tick() {}

    /** Returns {@link StoreName#UNKNOWN} while there is no store id. */
    default StoreName name() {
        return StoreName.UNKNOWN;
    }

    /** Whether the node waits, because etcd has no store id under its prefix. */
    default boolean lacksCounter() {
        return false;
    }

    /** Whether the store can take more keys of adds. Etcd enforces its own quota. */
    default boolean hasRoomForKeys() {
        return true;
    }

    /** Returns the number of the {@link Term}, from 1 on, or {@link Term#LAPSED}. */
    default int term() {
        return 1;
    }

    /** For how long a restored store still refuses adds with keys; 0 if it takes them. */
    default long closedSeconds() {
        return 0;
    }

    /** Whether the store was restored, and the operator has not written its next generation yet. */
    default boolean lacksGeneration() {
        return false;
    }

    /** Whether a restored store leaves calls unanswered on purpose, while other nodes write their totals. */
    default boolean awaitsOtherNodes() {
        return false;
    }

    /** How full the store was within the last minute or so. */
    default StoreSize size() {
        return StoreSize.UNKNOWN;
    }

    /** How many members of etcd answer, but are refused because they hold a second copy or another store. */
    default long refusedMembers() {
        return 0;
    }
}
