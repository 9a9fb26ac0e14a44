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
    private long z1;
    private long z2;
    private long z3;
    private long z4;
    private long z5;
    private long z6;
    private long z7;
    private long z8;
}
