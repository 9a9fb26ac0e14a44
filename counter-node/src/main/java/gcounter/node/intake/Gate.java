package gcounter.node.intake;

import java.util.concurrent.atomic.AtomicInteger;

/** Tells handlers whether they may accept adds by themselves. They look at it once for each batch. */
public final class Gate {
    /** A handler leaves a delta of this size or more to the flusher. */
    static final long LARGE = 1L << 32;
    /** How many adds a handler may accept before it publishes them and looks again. */
    static final int CREDIT = 1 << 12;
    /** The most that one handler can have accepted without the flusher's knowledge. */
    public static final long UNSEEN = LARGE * CREDIT;

    /** How many adds are on their way to the flusher's decision. */
    private final AtomicInteger deferred = new AtomicInteger();
    private volatile boolean flusherDecides = true;
    private volatile boolean closing;
    private volatile int waiting;

    /** Makes handlers reject adds, because the node is about to end. Any thread. */
    public void close() {
        closing = true;
    }

    public boolean isClosing() {
        return closing;
    }

    /** Raises or lowers the flag that leaves every add to the flusher. It is up at first. Flusher. */
    public void flusherDecides(boolean always) {
        if (flusherDecides != always) {
            flusherDecides = always;
        }
    }

    /** Whether a handler may accept small adds. It may not while a deferred add could use up the counter's room. */
    boolean isClear() {
        return deferred.get() == 0 && !flusherDecides && !closing; // the flusher sets the flag before onDecided()
    }

    void onDeferred() {
        deferred.incrementAndGet();
    }

    /** Counts an {@link Event.DeferredAdd} as dealt with. Flusher. */
    public void onDecided() {
        deferred.decrementAndGet();
    }

    /**
     * Sets how many drained adds wait for their reply. Flusher, before it releases their places. So a handler that
     * counts first its adds on the way and then these may count one of them twice, but misses none of them.
     *
     * <p>Deferred adds are the exception: nothing counts them between {@link #onDecided} and this call, later in the
     * same turn. So a handler on another thread may exceed the limit by their number. The counter stays exact.
     */
    public void waiting(int adds) {
        waiting = adds;
    }

    /** How many adds wait for their reply or for a decision. */
    int waiting() {
        return deferred.get() + waiting;
    }
}
