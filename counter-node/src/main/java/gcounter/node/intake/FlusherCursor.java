package gcounter.node.intake;

/** The flusher's side of a lane, which it writes once in a turn. The inherited word counts the released requests. */
@SuppressWarnings("unused") // the padding is never read
final class FlusherCursor extends PaddedCount {
    /** How many requests are drained. */
    long position;
    /** How many of those were not adds. */
    long others;
    /** How many of the released requests were adds. The handler reads it. */
    volatile long adds;
    private long z1, z2, z3, z4, z5, z6, z7, z8;
}
