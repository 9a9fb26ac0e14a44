package gcounter.bench.cli;

import static gcounter.bench.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.results.JmhJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that invite a wrong answer, from the command line to the verdict. */
class VerdictsTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int bench(String... args) {
        output.reset();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return Bench.execute(directory, out, out, args);
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8).replaceAll(" +", " ");
    }

    private String file(String name, Object content) throws IOException {
        return Files.writeString(directory.resolve(name), content.toString()).toString();
    }

    private int compare(List<JmhJson> old, List<JmhJson> now) throws IOException {
        return bench("compare", file("old.json", old), file("new.json", now), "--out", directory.toString());
    }

    private String report(JmhJson... entries) throws IOException {
        assertThat(bench("report", file("results.json", List.of(entries)))).as(this::output).isZero();
        return Files.readString(directory.resolve("report.txt")).replaceAll(" +", " ");
    }

    private static JmhJson time(String benchmark, double... iterations) {
        return new JmhJson(benchmark, forks(iterations));
    }

    @Test
    void pausesInAFewIterationsCount() throws IOException {
        assertThat(compare(List.of(time("a.B.c", 1)), List.of(time("a.B.c", 1, 1, 5, 1, 1, 5, 1, 1, 5, 1)))).isOne();
        assertThat(output()).contains("2.20× slower");
    }

    @Test
    void aTurnCountsWithItsRequests() throws IOException {
        JmhJson steady = JmhJson.node(forks(1, 1, 1, 1)).param("variant", "now");
        JmhJson pausing = JmhJson.node(forks(1, 1, 1, 5)).param("variant", "gc");

        assertThat(report(steady, pausing)).contains("gc takes 25 % more CPU time");
        assertThat(report(steady, pausing.secondary("answered", "#", forks(30, 30, 30, 10))))
                .contains("gc takes 40 % more CPU time");
    }

    @Test
    void cpuTimeDecidesBetweenRunsToo() throws IOException {
        JmhJson atTheSameRate = JmhJson.node(forks(1)).secondary("nodeCpu", "#", forks(2));

        assertThat(compare(List.of(JmhJson.node(forks(1))), List.of(atTheSameRate))).isOne();
        assertThat(output()).contains("nodeCpu 2.00× slower");
    }

    @Test
    void aBenchmarkThatTheNewRunLacksIsUndecided() throws IOException {
        List<JmhJson> both = List.of(time("a.B.one", 1), time("a.B.two", 1));

        assertThat(compare(both, both.subList(0, 1))).isEqualTo(2);
        assertThat(output()).contains("1 can't tell.", "Only in the old run: B.two").doesNotContain("more forks");
        assertThat(directory.resolve("comparison.html")).content().contains("B.two", "no ratio");
        assertThat(compare(both.subList(0, 1), both)).isZero();
    }

    @Test
    void aPinnedNodeIsNotComparedWithAFreeOne() throws IOException {
        List<JmhJson> alone = List.of(JmhJson.node(forks(1)).field("measurementIterations", 1));
        List<JmhJson> oneOfTwo = List.of(JmhJson.node(forks(2)).field("measurementIterations", 2));
        List<JmhJson> oneOfThree = List.of(JmhJson.node(forks(2)).field("measurementIterations", 3));

        assertThat(compare(alone, oneOfTwo)).isEqualTo(2);
        assertThat(output()).contains("Different processors: not pinned, then pinned.");
        assertThat(compare(oneOfTwo, oneOfThree)).isZero();
        assertThat(output()).doesNotContain("Different");
    }

    @Test
    void otherConditionsAreNamedAndNotPooled() throws IOException {
        JmhJson old = time("a.B.c", 100).field("jdkVersion", "17");
        JmhJson now = time("a.B.c", 300).field("jdkVersion", "25");

        assertThat(compare(List.of(old), List.of(now))).isOne();
        assertThat(output()).contains("Different jdkVersion: 17, then 25.");
        assertThat(report(old, now)).contains("B.c jdkVersion=17 100 ", "B.c jdkVersion=25 300 ");
    }

    @Test
    void aForeignFileGetsAPlainTableWithEveryFigure() throws IOException {
        String report = report(time("demo.StoreBenchmark.add", 100).secondary("offer", "ms/op", forks(7)),
                time("demo.StoreBenchmark.add", 900).field("mode", "ss").secondary("·gc.time", "ms", forks(3)));

        assertThat(report).startsWith("Benchmarks")
                .contains("mode=avgt 100 ns/op", "mode=avgt offer 7 ms/op", "mode=ss 900 ns/op", " gc.time 3 ms");
    }

    @Test
    void aForeignScoreIsJmhsEvenIfItIsASum() throws IOException {
        Map<String, ?> count = Map.of("score", 10, "scoreUnit", "counts", "rawData", new int[][] {{1, 2}, {3, 4}});

        assertThat(report(time("a.B.c", 1).field("secondaryMetrics", Map.of("gc.count", count))))
                .contains("gc.count 10 counts");
    }

    @Test
    void variantsOfOneBenchmarkDoNotHideTheBaselinesOfAnother() throws IOException {
        assertThat(report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 3).param("variant", "new"),
                JmhJson.node(forks(1)), JmhJson.node(forks(2)).param("node", "mutex")))
                .contains("new has 3.00 times", "the whole node is 2.00× better");
    }

    @Test
    void aVariantWithoutAnyCostWins() throws IOException {
        assertThat(report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 0).param("variant", "new")))
                .contains("of new is 0, and that of old is", "better (no ratio)");
    }

    @Test
    void mistakesGetARemedyAndNeverTheStatusOfAVerdict() throws IOException {
        assertThat(bench("run", "Node[", "--java-opts", "-Xint", "--bisect")).isEqualTo(254);
        assertThat(output()).contains("'Node[' is not a regular expression").hasLineCount(1);
        assertThat(bench("run", "-l", "*AddPath*")).isEqualTo(254);
        assertThat(bench("AddPath", "-f", "1")).isEqualTo(254);
        assertThat(output()).contains("bench run AddPath -f 1");
        assertThat(bench("report", file("results.csv", "\"Benchmark\",\"Mode\"\n"))).isEqualTo(255);
        assertThat(output()).contains("-rf json");
    }

    @Test
    void aMistypedParameterIsRejectedBeforeAnythingRuns() {
        Path out = directory.resolve("out");

        assertThat(bench("run", "NodeBenchmark", "-p", "mix=adds,reads", "--out", out.toString())).isEqualTo(255);
        assertThat(output()).contains("-p mix takes one of adds, mixed, not \"reads\"").hasLineCount(1);
        assertThat(bench("run", "FloodBenchmark", "-p", "window=16k", "--out", out.toString())).isEqualTo(255);
        assertThat(output()).contains("-p window takes a whole number", "not \"16k\"");
        assertThat(out).doesNotExist();
    }

    @Test
    void aReportPrintsItsAnswer() throws IOException {
        report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 3).param("variant", "new"));

        assertThat(output()).startsWith("Report: ").contains("new has 3.00 times the time per operation of old");
    }

    @Test
    void aCrashDoesNotHaveTheStatusOfAVerdict() throws IOException {
        PrintStream crashing = new PrintStream(output, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                throw new StackOverflowError();
            }
        };
        String run = file("run.json", List.of(time("a.B.c", 1)));

        assertThat(Bench.execute(directory, crashing, new PrintStream(output, true, StandardCharsets.UTF_8), "compare",
                run, run, "--out", directory.toString())).isEqualTo(255);
        assertThat(output()).contains("there is no verdict");
    }
}
