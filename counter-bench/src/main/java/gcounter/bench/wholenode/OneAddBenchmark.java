package gcounter.bench.wholenode;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the latency of a whole node, with one add at a time and a store that answers at once.
 *
 * <p>Run with {@code counter-bench/bench run OneAddBenchmark}.
 */
@BenchmarkMode(Mode.SampleTime)
@Warmup(iterations = 10, time = 700, timeUnit = TimeUnit.MILLISECONDS) // 100,000 adds, as in Driver.compileCommits
public class OneAddBenchmark extends DrivenBenchmark {
    @Param({"counter", "locked", "mutex", "cas_per_add", "commit", "floor"})
    public NodeKind node;

    @Override
    Driver start(NodeSettings settings) throws IOException {
        return new Driver(settings.kind(node).start(settings), 1, 0);
    }

    @Benchmark
    public void add() {
        driver.add();
        driver.awaitAll();
    }
}
