package gcounter.maelstrom.workload;

import java.util.concurrent.TimeUnit;

/**
 * Adds up the stalls of the thread that runs the clients: the times when it came more than a millisecond later than it
 * meant to. It was busy, waited for a processor or for the collector, or was stopped by a signal. Times are
 * nanoseconds on any one clock. That thread only.
 */
public final class StallMeter {
    /** Sleep no longer than this while requests are in flight, because a stall within a sleep can't be seen. */
    public static final long LONGEST_SLEEP = TimeUnit.MILLISECONDS.toNanos(2);

    /** A shorter gap is an ordinary duty cycle, during which the nodes work too. */
    private static final long STALL = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long NEVER = Long.MAX_VALUE;

    private long expected = NEVER;
    private long total;

    /** Announces a sleep that ends at this time at the latest. */
    public void sleepUntil(long time) {
        expected = Math.max(expected, time);
    }

    /** Notes that the thread is running. */
    public void awake(long now) {
        if (expected != NEVER && now - expected > STALL) {
            total += now - expected;
        }
        expected = now;
    }

    long total() {
        return total;
    }
}
