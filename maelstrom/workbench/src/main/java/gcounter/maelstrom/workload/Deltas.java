package gcounter.maelstrom.workload;

import java.util.random.RandomGenerator;

/**
 * Draws large random deltas, so that a lost or doubled add shows in the sum. Unlike Maelstrom's small deltas, they
 * rarely add up to each other. Conductor's thread only.
 */
public final class Deltas {
    private static final int MOST_BITS = 40;
    private static final int FEWEST_BITS = 20;
    /** Doubles, in which some languages keep all numbers, are exact up to 2^53. */
    private static final int SUM_BITS = 52;

    /** The base-2 logarithm of the largest delta. */
    final int bits;
    private final RandomGenerator random;

    /** @param adds   the expected number of adds; more adds get smaller deltas, to keep the sum below 2^52 */
    public Deltas(double adds, RandomGenerator random) {
        int room = SUM_BITS - (int) Math.ceil(Math.log(Math.max(1, adds)) / Math.log(2));
        this.bits = Math.clamp(room, FEWEST_BITS, MOST_BITS);
        this.random = random;
    }

    /** A number from 1 to {@code 2^bits}. */
    long next() {
        return 1 + random.nextLong(1L << bits);
    }
}
