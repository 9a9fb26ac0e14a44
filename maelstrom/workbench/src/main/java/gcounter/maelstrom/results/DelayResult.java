package gcounter.maelstrom.results;

import gcounter.maelstrom.cluster.process.ProcessorUser;
import gcounter.maelstrom.results.LatencyResult.Percentiles;
import gcounter.maelstrom.workload.OwnDelayMeter;
import gcounter.maelstrom.workload.OwnDelays;

/**
 * The key {@code latency.workbench}: a lower bound of the workbench's own part in the latencies, as
 * {@link OwnDelayMeter} defines it. The latencies include this delay, and nothing is subtracted from them.
 *
 * @param issue             how long operations were due until the workbench turned to them, in milliseconds
 * @param reply             how long their replies waited after they were read, in milliseconds
 * @param all               the sum of both for each operation, in milliseconds
 * @param tailShare         the delay's share of the latency of the slowest 1 % of the operations, from 0 to 1
 * @param processorShare    the share of the same latency in which the thread that runs the clients waited for a
 *                          processor; null without Linux's {@code schedstat}, and in results from before version 1.3.0
 * @param processorsTakenBy who used the processors most during these waits: {@code nodes}, {@code others} or
 *                          {@code workbench}. Null unless the waits were most of the delay, and null for a load
 */
public record DelayResult(Percentiles issue, Percentiles reply, Percentiles all, double tailShare,
                          Double processorShare, ProcessorUser processorsTakenBy) {
    private static final double MUCH = 0.5;
    /** Shorter delays, in milliseconds, are those of any thread that sleeps and wakes. */
    private static final double NOTABLE = 2;
    private static final double THOUSAND = 1000;
    private static final double PERCENT = 100;

    /** @param takenBy may be null */
    public static DelayResult of(OwnDelays delays, ProcessorUser takenBy) {
        double tailShare = roundedDown(delays.tailShare());
        double waited = roundedDown(delays.processorShare());
        Double processorShare = Double.isNaN(waited) ? null : waited;
        return new DelayResult(Percentiles.of(delays.issue()), Percentiles.of(delays.reply()),
                Percentiles.of(delays.both()), tailShare, processorShare, isMost(waited, tailShare) ? takenBy : null);
    }

    private static boolean isMost(double part, double whole) {
        return part > MUCH * whole;
    }

    private static double roundedDown(double share) {
        return Math.floor(share * THOUSAND) / THOUSAND;
    }

    /** Whether the slowest operations spent most of their time in the workbench. */
    public boolean dominatesTail() {
        return tailShare >= MUCH && all != null && all.max() >= NOTABLE;
    }

    /** Whether most of the delay in the tail was a wait for a processor. */
    public boolean lackedProcessor() {
        return processorShare != null && isMost(processorShare, tailShare);
    }

    /** The tail's share in whole percent, rounded down. */
    public int tailPercent() {
        return (int) (tailShare * PERCENT);
    }
}
