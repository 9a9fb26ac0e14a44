package gcounter.daemon.server;

import gcounter.daemon.keyed.KeyedAdds;
import gcounter.daemon.store.Store;
import gcounter.daemon.store.Term;
import gcounter.node.crdt.GCounter;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherStats;
import gcounter.node.store.SeqKv;
import gcounter.services.etcd.StoreSize;
import java.util.Map;
import java.util.TreeMap;

/**
 * A snapshot of the daemon's state, for its pages and metrics. Immutable.
 *
 * @param node         its name
 * @param store        the store's name
 * @param draining     whether it is shutting down
 * @param open         whether the node has claimed its slot, and serves
 * @param storeProblem why the node makes no progress with the store; null while it does
 * @param storeWaited  the age of the oldest unanswered call to the store, in nanoseconds; 0 for none
 * @param storeErrors  how many of the store's replies were indefinite errors
 * @param storeSize    how full the store is
 * @param refused      how many members of etcd are refused for what they hold
 * @param keyPause     as {@link Store#closedSeconds}
 * @param totals       of each node of the cluster and of those that have left it, as known here
 * @param flusher      the flusher's counters
 * @param repeatedAdds how many adds had keys under which they were counted before
 * @param lineOutcomes the number of replies in lines, by type
 * @param clients      the connections of clients, by lines and HTTP
 * @param memoryUsed   the bytes that connections hold
 * @param memoryLimit  the bytes that they may hold
 * @param peers        whether there is a connection, for each peer
 */
public record Figures(String node, String store, boolean draining, boolean open, String storeProblem, long storeWaited,
                      long storeErrors, StoreSize storeSize, long refused, long keyPause, Map<String, Long> totals,
                      FlusherStats flusher, long repeatedAdds, Map<String, Long> lineOutcomes, int clients,
                      long memoryUsed, long memoryLimit, Map<String, Boolean> peers) {
    /** Whether the node knows the counter's value, and a {@code long} can hold it. */
    public boolean hasValue() {
        return open && flusher.value() != GCounter.OVERFLOW;
    }

    /** Flusher. */
    public static Figures of(DaemonOptions options, Flusher flusher, KeyedAdds keyedAdds, NetworkOutbox outbox,
                      Store store, boolean draining, ClientLimits limits, Map<String, PeerLink> peers) {
        Map<String, Long> totals = new TreeMap<>();
        flusher.totals().forEach((entry, total) ->
                totals.merge(KeyedAdds.nodeOf(entry), total, GCounter::saturatedSum));
        options.nodes().forEach(node -> totals.putIfAbsent(node, 0L));
        Map<String, Boolean> up = new TreeMap<>();
        peers.forEach((name, link) -> up.put(name, link.isUp()));
        SeqKv kv = flusher.store();
        String storeProblem = problem(store, kv, outbox.recentAdds());
        return new Figures(options.node(), options.store(), draining, flusher.isReady(), storeProblem, kv.waited(),
                kv.errors(), store.size(), store.refusedMembers(), store.closedSeconds(), totals, flusher.stats(),
                keyedAdds.repeated(), outbox.lineOutcomes(), limits.connectedClients(), limits.budget().used(),
                limits.budget().limit(), up);
    }

    private static String problem(Store store, SeqKv kv, RecentAdds recentAdds) {
        if (store.lacksCounter()) {
            return Store.NO_COUNTER;
        }
        boolean isLapsed = store.term() == Term.LAPSED && store.closedSeconds() == 0; // else no node takes keys
        return isLapsed ? Term.WHILE_LAPSED : StoreWatch.problem(kv, recentAdds);
    }
}
