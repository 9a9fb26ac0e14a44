package gcounter.node.flusher;

import gcounter.node.store.ExtraSlots;
import java.util.concurrent.TimeUnit;

/**
 * The flusher's settings. Start from {@link #DEFAULTS}. Immutable.
 *
 * @param ackLocal        whether an add is acknowledged from memory, before its commit
 * @param readFresh       whether a read first asks seq-kv for all that was acknowledged anywhere
 * @param drainLimit      how many events one turn drains before the flusher checks its timers and writes its output
 * @param maxWaitingReads how many reads may wait for seq-kv; further ones are rejected
 * @param commitNanos     the shortest time between the starts of two commits
 * @param gossipNanos     the shortest interval between gossip rounds
 * @param lookupNanos     the shortest interval between look-ups of a peer's slot
 * @param listsSlots      whether the store lists its keys ({@code read_all}): then every slot counts, also those of
 *                        nodes that have left or joined later
 * @param slots           how many slots the node may use at a time
 */
public record FlusherSettings(boolean ackLocal, boolean readFresh, int drainLimit, int maxWaitingReads,
        long commitNanos, long gossipNanos, long lookupNanos, boolean listsSlots, int slots) {
    /** The default of {@code drainLimit}. */
    public static final int DRAIN_LIMIT = 4096;
    /** The default of {@code maxWaitingReads}, and of the number of adds that may wait. */
    public static final int MAX_WAITING = 1 << 17;
    /** The default of {@code gossipNanos}, in milliseconds. */
    public static final int GOSSIP_MILLIS = 300;
    /** The default of {@code lookupNanos}, in milliseconds. */
    public static final int LOOKUP_MILLIS = 1000;
    /** The default of {@code slots}: an add waits for at most a seventh of a round trip before its commit starts. */
    public static final int SLOTS = 8;
    /** The most slots that a node may use. */
    public static final int MOST_SLOTS = ExtraSlots.MOST;

    /** Durable adds, view reads and no commit interval, on a store that does not list its keys. */
    public static final FlusherSettings DEFAULTS = new FlusherSettings(false, false, DRAIN_LIMIT, MAX_WAITING, 0,
            TimeUnit.MILLISECONDS.toNanos(GOSSIP_MILLIS), TimeUnit.MILLISECONDS.toNanos(LOOKUP_MILLIS), false, SLOTS);

    public FlusherSettings withAckLocal(boolean isLocal) {
        return new FlusherSettings(isLocal, readFresh, drainLimit, maxWaitingReads, commitNanos, gossipNanos,
                lookupNanos, listsSlots, slots);
    }

    public FlusherSettings withReadFresh(boolean isFresh) {
        return new FlusherSettings(ackLocal, isFresh, drainLimit, maxWaitingReads, commitNanos, gossipNanos,
                lookupNanos, listsSlots, slots);
    }

    public FlusherSettings withLimits(int events, int waitingReads) {
        return new FlusherSettings(ackLocal, readFresh, events, waitingReads, commitNanos, gossipNanos,
                lookupNanos, listsSlots, slots);
    }

    public FlusherSettings withCommitNanos(long interval) {
        return new FlusherSettings(ackLocal, readFresh, drainLimit, maxWaitingReads, interval, gossipNanos,
                lookupNanos, listsSlots, slots);
    }

    public FlusherSettings withSpreadingNanos(long gossip, long lookup) {
        return new FlusherSettings(ackLocal, readFresh, drainLimit, maxWaitingReads, commitNanos, gossip,
                lookup, listsSlots, slots);
    }

    public FlusherSettings listingSlots() {
        return new FlusherSettings(ackLocal, readFresh, drainLimit, maxWaitingReads, commitNanos, gossipNanos,
                lookupNanos, true, slots);
    }

    public FlusherSettings withSlots(int count) {
        return new FlusherSettings(ackLocal, readFresh, drainLimit, maxWaitingReads, commitNanos, gossipNanos,
                lookupNanos, listsSlots, count);
    }

    /**
     * Whether a few waiting adds justify extra slots. They don't with fresh reads, which ask for every slot. Nor do
     * they in the daemon, whose store lists its keys, because each commit counts against etcd's quota.
     */
    boolean pipelinesEagerly() {
        return !readFresh && !listsSlots;
    }
}
