package gcounter.node.intake;

/** The flusher's end of a {@link Lane}, which it writes once in a turn. The inherited atomic word is the head. */
@SuppressWarnings("unused") // the padding is never read
final class ConsumerCursor extends PaddedCount {
    /** The position of the next request to drain. */
    long drained;
    /** How many of the drained requests were not adds. */
    long drainedOthers;
    /** How many of the released requests were adds. The handler reads it. */
    volatile long releasedAdds;
    private long z1, z2, z3, z4, z5, z6, z7, z8;

    /** The position of the oldest request whose place the handler must not reuse yet. */
    long head() {
        return get();
    }

    /** Advances the head over all drained requests. Flusher. */
    void releaseDrained() {
        releasedAdds = drained - drainedOthers;
        lazySet(drained);
    }
}
