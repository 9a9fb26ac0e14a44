package gcounter.bench.wholenode;

import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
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
 * Measures the cost of a node's first requests. As under Maelstrom, they come one at a time at a steady rate, a third
 * of them are adds, and the store answers at once. Each iteration is a part of the node's life, so several nodes can
 * take turns. JMH's own score means nothing here. The counters are:
 *
 * <ul>
 * <li>{@code cpu}: microseconds of CPU time per request;
 * <li>{@code started}: the same, with the start spread over the requests;
 * <li>{@code start}: milliseconds of CPU time until the node has answered init;
 * <li>{@code p50}: the median latency in microseconds, over the {@code samples} of all iterations so far.
 * </ul>
 *
 * <p>A node rehearses before it answers init. So {@code start} and {@code started} include the rehearsal, and
 * {@code cpu} does not.
 *
 * <p>Run with {@code counter-bench/bench run ColdBenchmark}.
 */
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 0)
@Measurement(iterations = 50, time = 1) // JMH ignores the time in this mode
public class ColdBenchmark extends DrivenBenchmark {
    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1) / 900;
    private static final long SETTLE_MILLIS = 300;
    /** The number of extra starts of each node, because one start differs from the next by a tenth. */
    private static final int EXTRA_STARTS = 4;
    private static final double MICRO = TimeUnit.MICROSECONDS.toNanos(1);

    @Param({"counter", "own_thread", "locked", "mutex", "cas_per_add", "commit", "floor"})
    public NodeKind node;

    /** How many requests the node gets in its life. */
    @Param("9000")
    public int requests;

    /** By identity, because a node may be compared with itself. */
    private final IdentityHashMap<NodeSettings, Double> extraStartNanos = new IdentityHashMap<>();
    private final Map<Driver, Double> startNanos = new HashMap<>();
    /** The CPU time of each node at the end of its last turn. Its compiler may go on while others have theirs. */
    private final Map<Driver, Double> cpuNanos = new HashMap<>();
    private final ForkLatencies measured = new ForkLatencies();

    /** The counters of one iteration. */
    @AuxCounters(AuxCounters.Type.EVENTS)
    @State(Scope.Thread)
    public static class Cost {
        public double cpu;
        public double started;
        public double start;
        public double p50;
        public long samples;
    }

    @Override
    void measureStarts(List<NodeSettings> nodes) throws IOException, InterruptedException {
        for (int i = 0; i < EXTRA_STARTS; i++) {
            for (NodeSettings settings : nodes) {
                Driver extra = new Driver(settings.kind(node).start(settings), 1, 0);
                extraStartNanos.merge(settings, extra.cpuNanos(), Double::sum);
                extra.ready().finish();
            }
        }
    }

    @Override
    Driver start(NodeSettings settings) throws IOException {
        Driver started = new Driver(settings.kind(node).start(settings), 1, 0);
        startNanos.put(started, (extraStartNanos.remove(settings) + started.cpuNanos()) / (EXTRA_STARTS + 1));
        return started;
    }

    @Benchmark
    public void requests(Cost cost, IterationParams parts) throws InterruptedException {
        if (!cpuNanos.containsKey(driver)) {
            Thread.sleep(SETTLE_MILLIS);
            cpuNanos.put(driver, driver.cpuNanos());
        }
        long[] latencies = new long[Math.max(1, requests * startNanos.size() / parts.getCount())];
        long due = System.nanoTime();
        for (int i = 0; i < latencies.length; i++) {
            long wait;
            while ((wait = due - System.nanoTime()) > 0) {
                LockSupport.parkNanos(wait);
            }
            due += INTERVAL;
            long sentAt = System.nanoTime();
            driver.mixed();
            driver.awaitAll();
            latencies[i] = System.nanoTime() - sentAt;
        }
        double cpu = driver.cpuNanos();
        cost.cpu = (cpu - cpuNanos.put(driver, cpu)) / MICRO / latencies.length;
        cost.started = cost.cpu + startNanos.get(driver) / MICRO / requests;
        cost.start = startNanos.get(driver) / MICRO / TimeUnit.MILLISECONDS.toMicros(1);
        Statistics all = measured.add(currentNode(), parts, latencies);
        cost.p50 = all.getPercentile(50);
        cost.samples = all.getN();
    }
}
