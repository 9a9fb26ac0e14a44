package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain JMH is the specification: {@code bench run} runs the same cases, with the same JVM options. */
@Thorough
class PlainJmhIT {
    private static final String FIXTURES = """
            package mine;
            import org.openjdk.jmh.annotations.*;
            public class Outer {
                @State(Scope.Benchmark)
                @Warmup(iterations = 0)
                @Measurement(iterations = 1, time = 10, timeUnit = java.util.concurrent.TimeUnit.MILLISECONDS)
                @Fork(jvmArgsPrepend = "-Da=1", jvmArgs = "-Da=2", jvmArgsAppend = "-XX:+UseParallelGC")
                public abstract static class Base {}
                @AuxCounters @State(Scope.Thread)
                public static class Counter { public long hits; }
                public static class Nested extends Base {
                    @Param({"a", "b"}) public String variant;
                    @Benchmark @Fork(jvmArgsAppend = {"--add-modules", "java.sql"})
                    public void counted(Counter counter) { counter.hits++; }
                }
                public static class Others extends Base {
                    @Benchmark @Group("both") public void put() {}
                    @Benchmark @Group("both") @GroupThreads(2) public void take() {}
                    @Benchmark @BenchmarkMode({Mode.SingleShotTime, Mode.SampleTime}) @Measurement(batchSize = 3)
                    public void batches() {}
                }
            }
            """;

    @TempDir
    private Path directory;
    private ForeignProject project;

    private List<String> cases(String file) throws IOException {
        return Results.read(directory.resolve(file)).scores().stream().map(PlainJmhIT::describe).toList();
    }

    private static String describe(Score score) {
        Map<String, String> conditions = new TreeMap<>(score.conditions().all());
        conditions.remove("jvm");
        List<String> figures = score.figures().keySet().stream().filter(name -> !name.startsWith("gc.")).toList();
        return List.of(score.key(), score.key().mode(), score.key().threads(), conditions, figures).toString();
    }

    @BeforeEach
    void compile() throws Exception {
        project = ForeignProject.compile(directory, "Outer.java", FIXTURES);
    }

    @Test
    void aVariantKeepsTheBenchmarksOwnParameterAndOptions() throws Exception {
        project.run("java", "-Djmh.ignoreLock=true", Bench.class.getName(), "run", "counted", "-f", "1",
                "--out", "ours", "--java-opts", "x=--add-modules java.xml");

        assertThat(cases("ours")).hasSize(4).filteredOn(one -> one.contains("bench.variant=x")).hasSize(2)
                .allMatch(one -> one.contains("--add-modules java.sql --add-modules java.xml"));
        assertThat(directory.resolve("ours/report.txt")).content().contains("x: ", "JVM options --add-modules java.xml")
                .containsPattern("variant=a, x against now: .*× \\(no interval\\)")
                .containsPattern("variant=b, x against now: .*× \\(no interval\\)");
    }

    @Test
    void runsWhatJmhRuns() throws Exception {
        project.run("java", "-Djmh.ignoreLock=true", "org.openjdk.jmh.Main", "mine", "-f", "1", "-rf", "json");
        project.run("java", "-Djmh.ignoreLock=true", Bench.class.getName(), "run", "mine", "-f", "1", "--out", "ours");

        assertThat(cases("ours")).hasSize(5).containsExactlyInAnyOrderElementsOf(cases("jmh-result.json"));
    }
}
