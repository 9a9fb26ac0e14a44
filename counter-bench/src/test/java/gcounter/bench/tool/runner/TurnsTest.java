package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.ThroughputResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

class TurnsTest {
    private final IterationParams iterations =
            new IterationParams(IterationType.MEASUREMENT, 6, TimeValue.seconds(1), 1);
    private final BenchmarkParams params = new BenchmarkParams("a.B.c", "generated", true, 1, new int[] {1}, List.of(),
            1, 0, iterations, iterations, Mode.Throughput, new WorkloadParams(), TimeUnit.SECONDS, 1, "java", List.of(),
            "17", "vm", "17", "1.37", TimeValue.minutes(1));

    private IterationResult iteration(long operations) {
        IterationResult iteration = new IterationResult(params, iterations, null);
        iteration.addResult(new ThroughputResult(ResultRole.PRIMARY, "c", operations, TimeUnit.SECONDS.toNanos(1),
                TimeUnit.SECONDS));
        return iteration;
    }

    @Test
    void eachTrialGetsItsIterationsAndItsParameters() {
        RunResult fork = new RunResult(params, List.of(new BenchmarkResult(params,
                Arrays.stream(new long[] {10, 1, 20, 2, 30, 3}).mapToObj(this::iteration).toList())));
        Collection<RunResult> results =
                Turns.divide(fork, List.of(one("counter"), one("mutex"))).values();
        assertThat(results).extracting(result -> result.getPrimaryResult().getScore()).containsExactly(20.0, 2.0);
        assertThat(results).extracting(result -> result.getParams().getParam("node"))
                .containsExactly("counter", "mutex");
    }

    private static Trial one(String node) {
        return new Trial("a.B.c", Mode.Throughput, Map.of("node", node), BuiltVariant.NONE);
    }
}
