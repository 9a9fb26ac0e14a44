package gcounter.maelstrom.workload;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The delays that {@link OwnDelayMeter} has measured: their distribution, their course over time, and their share of
 * the slowest operations. Its size does not depend on the number of operations. Times are nanoseconds. Conductor's
 * thread while the test runs, then any one thread.
 */
public final class OwnDelays {
    private static final long LONGEST = TimeUnit.HOURS.toNanos(1);
    /** The tail is the slowest hundredth of the operations: those from the 99th percentile on. */
    private static final double TAIL = 0.01;
    /** Latencies are sorted into 2^4 classes for each power of two. */
    private static final int CLASS_BITS = 4;
    private static final int CLASSES = Long.SIZE << CLASS_BITS;
    private static final int PERIODS = 1 << 12;

    private final Histogram issue = histogram();
    private final Histogram reply = histogram();
    private final Histogram both = histogram();
    /** By class of latency: the number of operations, and the sums of their latencies, delays and waits. */
    private final long[] counts = new long[CLASSES];
    private final double[] latencySums = new double[CLASSES];
    private final double[] delaySums = new double[CLASSES];
    private final double[] waitSums = new double[CLASSES];
    /** The longest delay in each period of the test, or 0. A period takes 2^{@link #periodBits} nanoseconds. */
    private final long[] longest = new long[PERIODS];
    private int periodBits = 20;
    private long warmUp;

    private static Histogram histogram() {
        return new Histogram(LONGEST, 3);
    }

    /** Leaves the operations that are due before this time out of the distribution and the share. */
    public void setWarmUp(long warmUp) {
        this.warmUp = warmUp;
    }

    /** @param waited the part of both delays in which the workbench waited for a processor; NaN if unknown */
    void record(long due, long latency, long issueDelay, long replyDelay, double waited) {
        long delay = issueDelay + replyDelay;
        recordInPeriod(due, delay);
        if (due < warmUp) {
            return;
        }
        issue.recordValue(Math.min(issueDelay, LONGEST));
        reply.recordValue(Math.min(replyDelay, LONGEST));
        both.recordValue(Math.min(delay, LONGEST));
        int latencyClass = classOf(latency);
        counts[latencyClass]++;
        latencySums[latencyClass] += latency;
        delaySums[latencyClass] += delay;
        waitSums[latencyClass] += waited;
    }

    /** The position of the latency's highest bit, followed by its next bits. */
    private static int classOf(long latency) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(latency) - CLASS_BITS);
        return (shift << CLASS_BITS) + (int) (latency >>> shift);
    }

    private void recordInPeriod(long due, long delay) {
        while (due >>> periodBits >= PERIODS) {
            doublePeriods();
        }
        int period = (int) (due >>> periodBits);
        longest[period] = Math.max(longest[period], delay);
    }

    private void doublePeriods() {
        for (int period = 0; period < PERIODS / 2; period++) {
            longest[period] = Math.max(longest[2 * period], longest[2 * period + 1]);
        }
        Arrays.fill(longest, PERIODS / 2, PERIODS, 0);
        periodBits++;
    }

    /** How late operations were sent. */
    public Histogram issue() {
        return issue;
    }

    /** How late their replies were taken. */
    public Histogram reply() {
        return reply;
    }

    /** The sum of both parts, for each operation. */
    public Histogram both() {
        return both;
    }

    /** The periods that had a delay, in their order. */
    public List<Period> periods() {
        return IntStream.range(0, PERIODS).filter(period -> longest[period] > 0)
                .mapToObj(period -> new Period((long) period << periodBits, longest[period])).toList();
    }

    /** A short part of the test, with the longest delay of the operations that were due in it. */
    public record Period(long start, long longestDelay) {
    }

    /** The delay's share of the latency of the slowest 1 % of the operations, from 0 to 1. */
    public double tailShare() {
        return shareOfTail(delaySums);
    }

    /** The part of the {@link #tailShare} in which the workbench waited for a processor; NaN if that is unknown. */
    public double processorShare() {
        return shareOfTail(waitSums);
    }

    private double shareOfTail(double[] sums) {
        double lacking = TAIL * both.getTotalCount();
        double latency = 0;
        double delay = 0;
        for (int latencyClass = CLASSES - 1; latencyClass >= 0 && lacking > 0; latencyClass--) {
            if (counts[latencyClass] > 0) {
                double taken = Math.min(1, lacking / counts[latencyClass]);
                latency += taken * latencySums[latencyClass];
                delay += taken * sums[latencyClass];
                lacking -= counts[latencyClass];
            }
        }
        return latency == 0 ? 0 : delay / latency;
    }
}
