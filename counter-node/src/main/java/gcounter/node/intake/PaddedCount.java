package gcounter.node.intake;

import java.util.concurrent.atomic.AtomicLongFieldUpdater;

/**
 * An atomic word on a cache line of its own, so that a thread that reads it does not slow down writes to its
 * neighbours. HotSpot lays out fields of the same size in the order of their declaration, those of a superclass first.
 */
@SuppressWarnings("unused") // the padding is never read
abstract class PaddedCount {
    /** A {@code VarHandle} would have to be linked at every start, as a lambda would. */
    private static final AtomicLongFieldUpdater<PaddedCount> COUNT =
            AtomicLongFieldUpdater.newUpdater(PaddedCount.class, "count");

    private long a1, a2, a3, a4, a5, a6, a7, a8;
    private volatile long count;
    private long b1, b2, b3, b4, b5, b6, b7, b8;

    final long get() {
        return count;
    }

    final void lazySet(long value) {
        COUNT.lazySet(this, value);
    }

    final long getAndAdd(long delta) {
        return COUNT.getAndAdd(this, delta);
    }

    final boolean compareAndSet(long expected, long value) {
        return COUNT.compareAndSet(this, expected, value);
    }
}
