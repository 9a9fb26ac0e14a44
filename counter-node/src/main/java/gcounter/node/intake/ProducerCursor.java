package gcounter.node.intake;

/**
 * The handler's end of a {@link Lane}. Only the handler uses these fields. It shares the inherited atomic word with the
 * flusher: the lowest bit is {@link #QUEUED}, and the bits above it hold the published tail.
 */
@SuppressWarnings("unused") // the padding is never read
final class ProducerCursor extends PaddedCount {
    /** The lane is in the queue, or on its way there, or held by the flusher. */
    private static final long QUEUED = 1;
    private static final int TAIL_SHIFT = 1;

    /** The position of the next request to write. */
    long tail;
    /** The position at which the handler has to check for room again: the head as last seen, plus the capacity. */
    long limit;
    /** The position at which the batch starts. */
    long batchStart;
    /** The sum of the batch's adds. */
    long batchSum;
    /** How many of all requests were not adds. */
    long others;
    private long z1, z2, z3, z4, z5, z6, z7, z8;

    /** Advances the published tail, and returns whether the lane was already queued. Handler. */
    boolean publish(long requests) {
        return (getAndAdd(requests << TAIL_SHIFT) & QUEUED) != 0;
    }

    /** Follows a publication that found the lane not queued. Nobody else writes the word then. Handler. */
    void markQueued() {
        lazySet((tail << TAIL_SHIFT) | QUEUED); // the whole tail is published here
    }

    /** The position up to which the flusher may drain. */
    long publishedTail() {
        return get() >> TAIL_SHIFT;
    }

    /** Clears the mark, unless the handler has published beyond this position. Flusher. */
    boolean tryClearQueued(long drained) {
        long notQueued = drained << TAIL_SHIFT;
        return compareAndSet(notQueued | QUEUED, notQueued);
    }
}
