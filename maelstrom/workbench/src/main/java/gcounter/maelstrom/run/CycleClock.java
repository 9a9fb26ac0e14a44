package gcounter.maelstrom.run;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The conductor's clock, which advances once per duty cycle. It also detects stalls: times when the workbench was
 * stopped by a signal or got no processor. Conductor's thread only.
 */
final class CycleClock {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A longer gap between two cycles is a stall. The readers get the same time to empty the pipes afterwards. */
    private static final long STALL = TimeUnit.SECONDS.toNanos(1);
    /** How many stalls in a row postpone the timeouts. Without a bound, a test whose cycles are all slow never ends. */
    private static final int MAX_POSTPONEMENTS = 3;

    private final LongSupplier source;
    private long now;
    /** The same moment by {@link System#nanoTime}, or just before it. */
    private long systemNow = System.nanoTime();
    private long resumed = Long.MIN_VALUE;
    private long backlogReadAt = Long.MIN_VALUE;
    private int postponements;
    private long start;
    private Instant began;

    /** @param source a clock in nanoseconds that starts near zero */
    CycleClock(LongSupplier source) {
        this.source = source;
        this.now = source.getAsLong();
    }

    /** Starts a cycle. */
    void update() {
        long before = now;
        systemNow = System.nanoTime();
        now = source.getAsLong();
        if (now - before <= STALL) {
            return;
        }
        resumed = now;
        if (before >= backlogReadAt) {
            postponements = 0;
        }
        if (postponements < MAX_POSTPONEMENTS) {
            postponements++;
            backlogReadAt = now + STALL;
        }
    }

    /** When this cycle began, in nanoseconds. */
    long now() {
        return now;
    }

    /** How long before this cycle another thread has read {@link System#nanoTime}; 0 if it has done so since. */
    long timeSince(long systemTime) {
        return Math.max(0, systemNow - systemTime);
    }

    boolean stalledSince(long time) {
        return resumed >= time;
    }

    /** When the workbench will have read the replies that piled up during its last stall. */
    long backlogReadAt() {
        return backlogReadAt;
    }

    /** Starts the test at the exact current time, not that of the cycle, and returns that time. */
    long startTest() {
        start = source.getAsLong();
        began = Instant.now();
        return start;
    }

    /** When the test began. */
    long start() {
        return start;
    }

    /** The wall-clock time at which the test began, or null before that. */
    Instant began() {
        return began;
    }

    boolean hasStarted() {
        return began != null;
    }

    /** How long the test has run; 0 before it has begun. */
    double seconds() {
        return hasStarted() ? Math.max(0, now - start) / NANOS : 0;
    }
}
