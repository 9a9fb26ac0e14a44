package gcounter.maelstrom.workload;

import gcounter.maelstrom.cluster.process.ProcessorWait;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Finds the stalls of the thread that runs the clients: the times when it came more than a millisecond later than it
 * meant to. It was busy, waited for a processor or for the collector, or was stopped by a signal. Times are
 * nanoseconds on any one clock. That thread only.
 */
public final class StallMeter {
    /** Sleep no longer than this while requests are in flight, because a stall within a sleep can't be seen. */
    public static final long LONGEST_SLEEP = TimeUnit.MILLISECONDS.toNanos(2);

    /** A shorter gap is an ordinary duty cycle, during which the nodes work too. */
    private static final long STALL = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long NEVER = Long.MAX_VALUE;

    private final LongSupplier processorWait;
    private final Consumer<Stall> listener;
    private long expected = NEVER;
    /** When to read the wait for a processor again, and its latest reading. */
    private long nextReading = Long.MIN_VALUE;
    private long totalWait;
    private double weight;

    /** @param processorWait the readings of a {@link ProcessorWait} */
    public StallMeter(LongSupplier processorWait, Consumer<Stall> listener) {
        this.processorWait = processorWait;
        this.listener = listener;
    }

    /** Announces a sleep that ends at this time at the latest. */
    public void sleepUntil(long time) {
        expected = Math.max(expected, time);
    }

    /** Notes that the thread is running. */
    public void awake(long now) {
        // A reading costs a system call, so it may be a millisecond old. One is always due after a stall.
        double waited = now >= nextReading ? readWait(now) : 0;
        if (expected != NEVER && now - expected > STALL) {
            long length = now - expected;
            Stall stall = new Stall(expected, now, Math.min(length, waited));
            weight += Double.isNaN(waited) ? 0 : length * stall.waited();
            listener.accept(stall);
        }
        expected = now;
    }

    /** Returns the wait for a processor since the last reading, or NaN. */
    private double readWait(long now) {
        long before = totalWait;
        totalWait = processorWait.getAsLong();
        nextReading = now + STALL;
        return totalWait == ProcessorWait.UNKNOWN ? Double.NaN : totalWait - before;
    }

    /**
     * Returns a weight for the waits for a processor since the last call. It grows with the square of a wait, because a
     * longer one delays more operations, and each of them longer.
     */
    public double takeWeight() {
        double taken = weight;
        weight = 0;
        return taken;
    }
}
