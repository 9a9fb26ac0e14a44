package gcounter.maelstrom.run;

import gcounter.lab.program.CpuClock;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Measures what the cluster uses from the end of the warm-up to the time limit: cores, and messages between servers.
 * Conductor's thread; the readings of the CPU time arrive on the CPU meter's thread.
 */
final class SteadyState {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A growing total, and the time at which it was read. */
    private record Sample(long nanos, long total) {
        double perSecondSince(Sample earlier) {
            return (total - earlier.total) * NANOS / (nanos - earlier.nanos);
        }
    }

    private final int nodes;
    private final LongSupplier time;
    private final LongSupplier messages;
    private final Consumer<Consumer<CpuClock.Reading>> clock;
    private Sample firstMessages;
    private Sample lastMessages;
    private volatile Sample firstCpu;
    private volatile Sample lastCpu;

    /**
     * @param time     a clock in nanoseconds, for both threads
     * @param messages counts the messages between servers so far
     * @param clock    reads the CPU time of all nodes, and passes it to its argument unless a node has been killed
     */
    SteadyState(int nodes, LongSupplier time, LongSupplier messages, Consumer<Consumer<CpuClock.Reading>> clock) {
        this.nodes = nodes;
        this.time = time;
        this.messages = messages;
        this.clock = clock;
    }

    /** Starts the measurement. Only the first call counts. */
    void start() {
        if (firstMessages == null) {
            firstMessages = sample(messages.getAsLong());
            clock.accept(cpu -> firstCpu = sample(cpu.total()));
        }
    }

    void stop() {
        lastMessages = sample(messages.getAsLong());
        clock.accept(cpu -> lastCpu = sample(cpu.total()));
    }

    private Sample sample(long total) {
        return new Sample(time.getAsLong(), total);
    }

    /** Null if the test ended during its warm-up. */
    Double messagesPerSecond() {
        return isSpan(firstMessages, lastMessages) ? lastMessages.perSecondSince(firstMessages) : null;
    }

    /** The mean over the nodes, once they are stopped. Also null if a node was killed. */
    Double coresPerNode() {
        return isSpan(firstCpu, lastCpu) ? lastCpu.perSecondSince(firstCpu) / NANOS / nodes : null;
    }

    private static boolean isSpan(Sample first, Sample last) {
        return first != null && last != null && last.nanos > first.nanos;
    }
}
