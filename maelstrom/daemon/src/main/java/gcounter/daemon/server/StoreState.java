package gcounter.daemon.server;

import gcounter.daemon.store.EtcdStore;
import gcounter.services.etcd.StoreSize;

/** What is known of the store just now, for the handlers and the metrics. Any thread. */
public interface StoreState {
    /** Explains {@link #lacksCounter} to a client. */
    String NO_COUNTER = "this node has found no counter in etcd (its log says what to do)";

    /** Whether the node waits, because etcd has no store id under its prefix. */
    boolean lacksCounter();

    /** Whether the store can take more keys of adds. Etcd enforces its own quota. */
    boolean hasRoomForKeys();

    /** See {@link EtcdStore#term}. A store in memory has only one term. */
    int term();

    /** For how long a restored store still refuses adds with keys; 0 if it takes them. */
    long closedSeconds();

    /** Whether the store was restored, and the operator has not written its next generation yet. */
    boolean lacksGeneration();

    /** Whether a restored store leaves calls unanswered on purpose, while other nodes write their totals. */
    boolean awaitsOtherNodes();

    /** How full the store is. */
    StoreSize size();

    /** See {@link EtcdStore#refusedMembers}. */
    long refusedMembers();
}
