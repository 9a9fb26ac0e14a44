package gcounter.maelstrom.workload;

import java.util.random.RandomGenerator;

/**
 * The times at which operations are due, over the whole cluster. The intervals are uniform between zero and twice the
 * mean. A late operation does not delay the schedule, which avoids coordinated omission. Conductor's thread only.
 */
public final class Schedule {
    private static final double NANOS = 1e9;

    private final double longest;
    private final RandomGenerator random;
    private double next;

    /**
     * @param rate  operations each second; 0 for none at all
     * @param start when the first is due
     */
    public Schedule(double rate, long start, RandomGenerator random) {
        this.longest = 2 * NANOS / rate;
        this.random = random;
        this.next = rate == 0 ? Long.MAX_VALUE : start;
    }

    /** When the next operation is due, in nanoseconds. */
    public long next() {
        return (long) next;
    }

    void advance() {
        next += random.nextDouble() * longest;
    }
}
