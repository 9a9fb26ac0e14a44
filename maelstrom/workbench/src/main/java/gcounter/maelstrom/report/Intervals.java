package gcounter.maelstrom.report;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Divides a test's time into equal intervals for the charts. There are at most 120, and fewer if operations are rare.
 * Immutable.
 *
 * @param width in nanoseconds
 * @param count how many there are
 */
record Intervals(long width, int count) {
    private static final int MOST = 120;
    private static final int FEWEST_OPERATIONS = 20;
    private static final long SHORTEST = TimeUnit.MILLISECONDS.toNanos(50);
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int[] STEPS = {1, 2, 5};

    /**
     * @param length     how long the test took, in nanoseconds
     * @param operations how many operations there were in it
     */
    static Intervals of(long length, long operations) {
        double wanted = Math.max((double) length / MOST,
                Math.min(length / 20.0, (double) length * FEWEST_OPERATIONS / Math.max(1, operations)));
        long width = round(Math.max(SHORTEST, (long) wanted));
        return new Intervals(width, (int) Math.max(1, (length + width - 1) / width));
    }

    /** Rounds up to 10, 20, 50, 100, … milliseconds. */
    private static long round(long wanted) {
        for (long unit = SHORTEST / 5; ; unit *= 10) {
            for (int step : STEPS) {
                if (unit * step >= wanted) {
                    return unit * step;
                }
            }
        }
    }

    /** The index of a time's interval, clamped to the first and the last. */
    int of(long time) {
        return (int) Math.max(0, Math.min(count - 1, time / width));
    }

    /** The length of an interval in seconds. */
    double seconds() {
        return width / NANOS;
    }

    /** The middle of each interval, in seconds. */
    double[] middles() {
        return IntStream.range(0, count).mapToDouble(i -> (i + 0.5) * seconds()).toArray();
    }
}
