package gcounter.bench.wholenode;

import gcounter.bench.BadParameterException;
import gcounter.bench.Mix;
import gcounter.lab.measurement.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the throughput of a whole node, with a fixed number of requests in flight and a store that answers at once.
 * The driver shares the processors, so two nodes differ less here than they do alone. Two counters leave the driver
 * out. Both are the node's microseconds of CPU time per request:
 *
 * <ul>
 * <li>{@code nodeCpu} once the node is warm;
 * <li>{@code coldCpu} from the start of another process through its first 10,000 requests, which come one at a time as
 *     under Maelstrom.
 * </ul>
 *
 * <p>Run with {@code counter-bench/bench run NodeBenchmark}.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 10, time = 300, timeUnit = TimeUnit.MILLISECONDS) // the node is compiled after two million adds
@Measurement(iterations = 60, time = 30, timeUnit = TimeUnit.MILLISECONDS)
public class NodeBenchmark extends DrivenBenchmark {
    /** A system property of the fork. If it is true, {@code coldCpu} is not measured, which saves time. */
    public static final String WARM_ONLY = "bench.warmOnly";

    private static final double MICRO = TimeUnit.MICROSECONDS.toNanos(1);
    /** From here on, the node takes so few turns that it does not matter whether their code is compiled. */
    private static final int LARGE_WINDOW = 1000;
    /** The number of requests that a cold node gets before the next one has its turn. */
    private static final int COLD_TURN = 500;

    @Param({"counter", "locked", "mutex", "cas_per_add", "commit", "floor"})
    public NodeKind node;

    @Param
    public Mix mix;

    /** How many requests are under way. */
    @Param({"64", "4096"})
    public int window;

    /** In the order of the nodes. */
    private final List<Double> coldCpu = new ArrayList<>();

    /** The node's CPU time per request, from the end of its last turn, so that no pause falls between two. */
    @AuxCounters(AuxCounters.Type.EVENTS)
    @State(Scope.Thread)
    public static class Cost {
        public double nodeCpu;
        public double coldCpu;
        /** The requests of this turn, by which its CPU time is weighted. */
        public long answered;

        @TearDown(Level.Iteration)
        public void end(NodeBenchmark benchmark) {
            Driver.Lap lap = benchmark.driver.lap();
            answered = lap.answered();
            nodeCpu = lap.cpuMicrosPerRequest();
            coldCpu = benchmark.coldCpu.get(benchmark.currentNode());
        }
    }

    @Override
    void measureStarts(List<NodeSettings> nodes) throws IOException, InterruptedException {
        if (Boolean.getBoolean(WARM_ONLY)) {
            nodes.forEach(each -> coldCpu.add(Double.NaN));
            return;
        }
        List<Driver> cold = new ArrayList<>();
        for (NodeSettings settings : nodes) {
            cold.add(start(settings).ready());
        }
        for (int i = 0; i < Phase.COLD_OPERATIONS * cold.size(); i++) {
            Driver current = cold.get(i / COLD_TURN % cold.size());
            current.mixed();
            current.awaitAll();
        }
        for (Driver each : cold) {
            coldCpu.add(each.cpuNanos() / MICRO / Phase.COLD_OPERATIONS);
            each.finish();
        }
    }

    @Override
    Driver start(NodeSettings settings) throws IOException {
        if (window < 1) {
            throw new BadParameterException("the window must be at least 1 request, not " + window);
        }
        return new Driver(settings.kind(node).start(settings), window, 0);
    }

    @Override
    void warmUp(Driver ready) {
        if (window < LARGE_WINDOW) {
            ready.compileCommits();
        }
    }

    @Benchmark
    public void request(Cost cost) {
        ask();
    }

    @Override
    void fillWindow() {
        driver.fill(this::ask);
    }

    private void ask() {
        if (mix == Mix.mixed) {
            driver.mixed();
        } else {
            driver.add();
        }
    }
}
