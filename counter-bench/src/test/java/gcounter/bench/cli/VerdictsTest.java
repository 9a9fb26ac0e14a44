package gcounter.bench.cli;

import static gcounter.bench.jmh.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.bench.jmh.results.JmhJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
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
        assertThat(output()).contains("1 can't tell.", "Missing for new: B.two").doesNotContain("more forks");
        assertThat(directory.resolve("comparison.html")).content().contains("B.two", "no ratio");
        assertThat(compare(both.subList(0, 1), both)).isZero();
    }

    @Test
    void aPinnedNodeIsNotComparedWithAFreeOne() throws IOException {
        List<JmhJson> alone = List.of(JmhJson.node(forks(1)).field("measurementIterations", 1));
        List<JmhJson> oneOfTwo = List.of(JmhJson.node(forks(2)).field("measurementIterations", 2));
        List<JmhJson> oneOfThree = List.of(JmhJson.node(forks(2)).field("measurementIterations", 3));

        assertThat(compare(alone, oneOfTwo)).isEqualTo(2);
        assertThat(output()).contains("Different processors: not pinned for old, pinned for new.");
        assertThat(compare(oneOfTwo, oneOfThree)).isZero();
        assertThat(output()).doesNotContain("Different");
    }

    @Test
    void otherConditionsAreNamedAndNotPooled() throws IOException {
        JmhJson old = time("a.B.c", 100).field("jdkVersion", "17");
        JmhJson now = time("a.B.c", 300).field("jdkVersion", "25");

        assertThat(compare(List.of(old), List.of(now))).isOne();
        assertThat(output()).contains("Different jdkVersion: 17 for old, 25 for new.");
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

    private static JmhJson variant(String name, double... forks) {
        return new JmhJson("a.B.c", DoubleStream.of(forks).mapToObj(fork -> new double[] {fork})
                .toArray(double[][]::new)).param("variant", name);
    }

    @Test
    void roundsThatAreFarOffInOneDirectionAreCountedAndNamed() throws IOException {
        assertThat(report(variant("old", 50, 50, 50, 50, 50, 50, 50, 50, 50, 50),
                variant("new", 50, 50, 150, 50, 50, 50, 150, 50, 50, 50)))
                .contains("Can't tell", "In rounds 3 and 7, the ratio of new to old is 3.00 times its median.");
    }

    @Test
    void onlyForksThatSharedARoundArePaired() throws IOException {
        JmhJson old = variant("old", 10, 20, 30, 40);
        JmhJson now = variant("new", 11, 22, 33, 44);

        assertThat(report(old, now)).contains("% more time");
        assertThat(report(old, now.field("rounds", "others"))).contains("Can't tell", "not run in the same rounds");
        assertThat(report(old.field("rounds", null), now.field("rounds", null))).contains("Can't tell");
    }

    private static List<JmhJson> sampled(int fast, int slow) {
        int[][][] fork = {{{40, fast}, {80, slow}}};
        return List.of(time("a.B.c", 1).field("mode", "sample").field("primaryMetric",
                Map.of("scoreUnit", "ns/op", "rawDataHistogram", List.of(fork, fork, fork))));
    }

    @Test
    void oneTickOfTheTimerGivesNoVerdict() throws IOException {
        assertThat(compare(sampled(510, 490), sampled(490, 510))).isZero();
        assertThat(output()).contains("p50 differs by one tick").doesNotContain("× slower");
    }

    @Test
    void allocationAndPartsAreShownAndCountOnRequest() throws IOException {
        String old = file("old.json", List.of(time("a.B.c", 9).field("threads", 2)
                .secondary("gc.alloc.rate.norm", "B/op", forks(0)).secondary("offer", "ns/op", forks(1))));
        String now = file("new.json", List.of(time("a.B.c", 9).field("threads", 2)
                .secondary("gc.alloc.rate.norm", "B/op", forks(64)).secondary("offer", "ns/op", forks(5))));
        String out = directory.toString();

        assertThat(bench("compare", old, now, "--out", out)).isZero();
        assertThat(output()).contains("64 B/op more", "offer 5.00× slower", "--fail-on alloc,offer");
        assertThat(directory.resolve("comparison.html")).content().contains("largest change is in B.c allocation");
        assertThat(bench("compare", old, now, "--out", out, "--fail-on", "alloc")).isOne();
        assertThat(bench("compare", old, now, "--out", out, "--fail-on", "parts")).isOne();
        assertThat(bench("compare", old, now, "--out", out, "--fail-on", "typo")).isEqualTo(2);
    }

    @Test
    void aHundredPairsOfEqualsShowNoDifference() throws IOException {
        Random random = new Random(1);
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            entries.add(variant("v" + i % 2, random.doubles(6, 80, 120).toArray()).param("pair", "p" + i / 2));
        }

        assertThat(report(entries.toArray(JmhJson[]::new))).as("seed 1").contains("Among so many comparisons")
                .doesNotContain("% more", "% less");
    }

    @Test
    void comparesAlongAnyParameterAndWritesMarkdownAndJson() throws IOException {
        String file = file("results.json", List.of(time("a.B.c", 1).param("impl", "cheap"),
                time("a.B.c", 9).param("impl", "x|<b>@y")));

        assertThat(bench("report", file, "--by", "size")).isEqualTo(254);
        assertThat(output()).contains("choose from impl");
        assertThat(bench("report", file, "--by", "impl", "--threshold", "900")).isZero();
        assertThat(bench("report", file, "--by", "impl", "--threshold", "50")).isOne();
        assertThat(directory.resolve("report.md")).content().startsWith("### Slower")
                .contains("`x|<b>@y` has 9.00 times", "| `x\\|<b>@y` is | cheap | `x\\|<b>@y` |",
                        "| 0.99 to 1.01 | 8.91 to 9.09 |");
        JsonNode verdicts = new ObjectMapper().readTree(directory.resolve("verdicts.json").toFile());
        assertThat(verdicts.at("/comparisons/0/verdict").asText()).isEqualTo("slower");
        String manual = Files.readString(Path.of("doc/reports.md"));
        for (String object : List.of("", "/comparisons/0", "/comparisons/0/variant")) {
            verdicts.at(object).fieldNames().forEachRemaining(name -> assertThat(manual).contains("`" + name + "`"));
        }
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
