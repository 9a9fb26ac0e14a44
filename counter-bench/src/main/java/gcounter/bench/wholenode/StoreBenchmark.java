package gcounter.bench.wholenode;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the cost of a slow store, as adds per second with 128 in flight. By Little's law, 128 divided by that rate
 * is the mean latency. With more in flight, the clients of {@code cas_per_add} would time out.
 *
 * <p>Run with {@code counter-bench/bench run StoreBenchmark}.
 */
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 10, time = 250, timeUnit = TimeUnit.MILLISECONDS) // there are fewer requests than elsewhere
@Measurement(iterations = 3, time = 300, timeUnit = TimeUnit.MILLISECONDS) // many round trips each
public class StoreBenchmark extends DrivenBenchmark {
    private static final int WINDOW = 128;

    @Param({"counter", "mutex", "no_groups", "cas_per_add"})
    public NodeKind node;

    /** The store's round trip in microseconds, without the pipes between store and node. */
    @Param({"0", "1000", "10000"})
    public int storeMicros;

    @Override
    Driver start(NodeSettings settings) throws IOException {
        return new Driver(settings.kind(node).start(settings), WINDOW, storeMicros);
    }

    @Benchmark
    public void add() {
        driver.add();
    }

    @Override
    void fillWindow() {
        driver.fill(driver::add);
    }
}
