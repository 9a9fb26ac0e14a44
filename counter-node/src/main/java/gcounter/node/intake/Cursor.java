package gcounter.node.intake;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The state that one side of a lane writes: a word that the other side reads, and fields that it does not. The padding
 * keeps the fields on another cache line, so that reads of the word do not slow down writes to the fields. HotSpot
 * lays out fields of the same size in the order of their declaration.
 */
@SuppressWarnings("unused") // the padding is never read
final class Cursor extends AtomicLong {
    private static final long serialVersionUID = 1;

    private long a1;
    private long a2;
    private long a3;
    private long a4;
    private long a5;
    private long a6;
    private long a7;
    private long a8;
    /** The number of the next request, from 0. */
    long position;
    /** The position at which the handler has to check for room again. */
    long bound;
    /** The position at which the batch starts. */
    long batchStart;
    /** The sum of the handler's adds. */
    long sum;
    /** The part of {@code sum} that is in the local delta. */
    long added;
    /** How many turns in a row have found the lane empty. */
    long emptyTurns;
    private long z1;
    private long z2;
    private long z3;
    private long z4;
    private long z5;
    private long z6;
    private long z7;
    private long z8;
}
