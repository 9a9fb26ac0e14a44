package gcounter.bench.wholenode;

import gcounter.bench.BadParameterException;
import gcounter.bench.Mix;
import gcounter.bench.Processors;
import gcounter.bench.RequestBlock;
import gcounter.lab.program.CpuClock;
import gcounter.lab.program.NodeJvm;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the highest rate of a whole node, with a store that answers at once. The requests are rendered beforehand,
 * so the driver pays for little more than the pipes, and the node has most of the machine. An error reply or a wrong
 * total fails the run. The counters {@code nodeCpu} and {@code driverCpu} are microseconds of CPU time per request.
 *
 * <p>Run with {@code counter-bench/bench run FloodBenchmark}.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 5, time = 400, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 10, time = 150, timeUnit = TimeUnit.MILLISECONDS)
public class FloodBenchmark extends DrivenBenchmark {
    private static final String C2 = "c2";
    private static final double MICRO = TimeUnit.MICROSECONDS.toNanos(1);

    /** Where the node runs. Spelled as on the command line. */
    public enum Cores {
        /** Wherever the system puts it, as it does for users. */
        all,
        /** On one core, with the driver on the others. Needs Linux. */
        one
    }

    @Param({"counter", "locked", "mutex"})
    public NodeKind node;

    @Param
    public Mix mix;

    @Param
    public Cores cores;

    /** How many requests are under way: at least one block of 768. */
    @Param("16384")
    public int window;

    /** How many names the clients have. */
    @Param("64")
    public int clients;

    /** Empty for the nodes as they ship; {@code c2} gives each of them the optimising compiler. */
    @Param("")
    public String compiler;

    private List<RequestBlock> blocks;
    private int nextBlock;

    /** The CPU times per request, and the number of requests, for each iteration. */
    @AuxCounters(AuxCounters.Type.EVENTS)
    @State(Scope.Thread)
    public static class Cost {
        public double nodeCpu;
        public double driverCpu;
        public long answered;
        private final CpuClock driverClock = new CpuClock(ProcessHandle.current());
        private double driverNanos;

        @TearDown(Level.Iteration)
        public void end(FloodBenchmark benchmark) {
            Driver.Lap lap = benchmark.driver.lap();
            double before = driverNanos;
            driverNanos = driverClock.read().map(reading -> (double) reading.withoutCompiling()).orElse(Double.NaN);
            answered = lap.answered();
            nodeCpu = lap.cpuMicrosPerRequest();
            driverCpu = (driverNanos - before) / MICRO / Math.max(1, answered);
        }
    }

    @Setup
    public void renderRequests() {
        blocks = RequestBlock.render(mix, clients);
    }

    @Override
    Driver start(NodeSettings settings) throws IOException {
        if (window < RequestBlock.REQUESTS) {
            throw new BadParameterException("a flood needs a window of at least " + RequestBlock.REQUESTS + ", not "
                    + window + "; NodeBenchmark measures smaller ones");
        }
        if (!compiler.isEmpty() && !compiler.equals(C2)) {
            throw new BadParameterException("-p compiler takes c2, or nothing for the nodes as they ship, not \""
                    + compiler + '"');
        }
        NodeJvm jvm = withCompiler(compiler, settings.jvm());
        NodeSettings chosen = new NodeSettings(settings.params(), settings.counter(), jvm);
        return new Driver(settings.kind(node).start(chosen), window, 0);
    }

    /** Applies a value of the parameter {@link #compiler}. */
    public static NodeJvm withCompiler(String compiler, NodeJvm jvm) {
        String options = "-XX:TieredStopAtLevel=4 " + jvm.options(); // the user's options win
        return compiler.equals(C2) ? new NodeJvm(jvm.jdk(), options) : jvm;
    }

    @Override
    void assignProcessors(List<Long> nodes) throws IOException {
        if (cores == Cores.one) {
            Processors.confineToOne(nodes);
        }
    }

    @Override
    void fillWindow() {
        for (int i = 0; i < window / RequestBlock.REQUESTS; i++) {
            sendBlock();
        }
    }

    @Benchmark
    @OperationsPerInvocation(RequestBlock.REQUESTS)
    public void requests(Cost cost) {
        sendBlock();
    }

    private void sendBlock() {
        driver.send(blocks.get(nextBlock));
        nextBlock = (nextBlock + 1) % blocks.size();
    }
}
