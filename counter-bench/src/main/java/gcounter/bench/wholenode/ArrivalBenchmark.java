package gcounter.bench.wholenode;

import gcounter.bench.BadParameterException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.util.Statistics;

/**
 * Measures the latency of adds with a slow store, for clients that arrive independently, as Maelstrom's do. In
 * {@link StoreBenchmark}, clients that are acknowledged together return together, and never wait for another commit.
 *
 * <p>The counters {@code p50} and {@code p99} are microseconds from the time at which an add was due, over the
 * {@code samples} of all iterations so far. JMH's own score means nothing here.
 *
 * <p>Run with {@code counter-bench/bench run ArrivalBenchmark}.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 2, time = 1) // JMH ignores the time in this mode
@Measurement(iterations = 3, time = 1)
public class ArrivalBenchmark extends DrivenBenchmark {
    private static final double SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final double ITERATION_SECONDS = 0.5;
    /** The share of an iteration's adds that do not count, because the node has been idle before them. */
    private static final double RAMP = 0.25;

    @Param({"counter", "one_slot", "mutex"})
    public NodeKind node;

    /** The store's round trip in microseconds. */
    @Param("20000")
    public int storeMicros;

    /** The mean number of adds per second. */
    @Param("10000")
    public int rate;

    private final Random random = new Random(1);
    private final ForkLatencies measured = new ForkLatencies();

    /** The counters of one iteration. */
    @AuxCounters(AuxCounters.Type.EVENTS)
    @State(Scope.Thread)
    public static class Latency {
        public double p50;
        public double p99;
        public long samples;
    }

    @Override
    Driver start(NodeSettings settings) throws IOException {
        if (rate < 1) {
            throw new BadParameterException("the rate must be at least 1 add per second, not " + rate);
        }
        return new Driver(settings.kind(node).start(settings), Integer.MAX_VALUE, storeMicros);
    }

    @Benchmark
    public void adds(Latency latency, IterationParams iteration) {
        int count = (int) Math.ceil(rate * ITERATION_SECONDS);
        long[] answeredAt = driver.timeReplies(count);
        long[] dueAt = sendAdds(count);
        driver.awaitAll();

        int first = (int) (count * RAMP);
        long[] latencies = new long[count - first];
        Arrays.setAll(latencies, i -> answeredAt[first + i] - dueAt[first + i]); // nodes acknowledge in order
        Statistics all = measured.add(currentNode(), iteration, latencies);
        latency.p50 = all.getPercentile(50);
        latency.p99 = all.getPercentile(99);
        latency.samples = all.getN();
    }

    private long[] sendAdds(int count) {
        long[] dueAt = new long[count];
        long due = System.nanoTime();
        for (int i = 0; i < count; i++) {
            due += (long) (random.nextExponential() * SECOND / rate);
            dueAt[i] = due;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            driver.add();
            driver.send();
        }
        return dueAt;
    }
}
