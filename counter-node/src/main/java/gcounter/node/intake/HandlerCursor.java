package gcounter.node.intake;

/** The handler's side of a lane. The flusher reads the inherited word, and none of these fields. */
@SuppressWarnings("unused") // the padding is never read
final class HandlerCursor extends PaddedCount {
    /** The number of the next request, from 0. */
    long position;
    /** The position at which the handler has to check for room again. */
    long bound;
    /** The position at which the batch starts. */
    long batchStart;
    /** The sum of the batch's adds. */
    long batchSum;
    /** How many of all requests were not adds. */
    long others;
    private long z1, z2, z3, z4, z5, z6, z7, z8;
}
