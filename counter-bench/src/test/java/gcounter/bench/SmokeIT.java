package gcounter.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.util.Collection;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs every benchmark for a moment, with every variant, so that none rots. It measures nothing, but whole nodes and
 * add paths have to have counted right.
 *
 * <p>It runs alone, because a baseline without group commit has to make 128 round trips before its adds expire. Beside
 * other benchmarks, each round trip waits for a core.
 */
@Isolated
@Thorough
class SmokeIT {
    /** JMH refuses to run beside another benchmark on the machine. That protects figures, and this test has none. */
    @BeforeAll
    static void ignoreJmhLock() {
        System.setProperty("jmh.ignoreLock", "true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"addpath", "wholenode.Store", "wholenode.Idle", "wholenode.Node", "wholenode.OneAdd",
        "wholenode.Cold", "wholenode.Flood", "wholenode.Arrival", "parser"})
    void everyBenchmarkRuns(String question) throws RunnerException {
        Collection<RunResult> results = new Runner(new OptionsBuilder()
                .include("gcounter.bench." + question)
                // One value of each parameter is enough, as long as every variant runs.
                .param("mix", "mixed")
                .param("burst", "64")
                .param("storeMicros", "100")
                .param("window", question.endsWith("Flood") ? "1024" : "64")
                .param("cores", "all")
                .param("rate", "200")
                .param("requests", "90")
                .forks(0)
                .warmupIterations(0)
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(10))
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build()).run();
        assertThat(results).isNotEmpty();
    }
}
