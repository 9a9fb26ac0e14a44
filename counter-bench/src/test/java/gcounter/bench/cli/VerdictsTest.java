package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Files that invite a wrong answer, from the command line to the verdict. */
class VerdictsTest extends AbstractReportTest {
    private static final Pattern RESULT = Pattern.compile("[\\d.]+× \\(.*?\\), \\w+");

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
        assertThat(output()).contains("2.20× (2.20 to 2.20), worse");
    }

    @Test
    void aTurnCountsWithItsRequests() throws IOException {
        JmhJson steady = JmhJson.node(forks(1, 1, 1, 1)).param("variant", "now");
        JmhJson pausing = JmhJson.node(forks(1, 1, 1, 5)).param("variant", "gc");

        assertThat(report(steady, pausing)).contains("gc against now: CPU time per request once warm 1.25×");
        assertThat(report(steady, pausing.secondary("answered", "#", forks(30, 30, 30, 10))))
                .contains("gc against now: CPU time per request once warm 1.40×");
    }

    @Test
    void cpuTimeDecidesBetweenRunsToo() throws IOException {
        JmhJson atTheSameRate = JmhJson.node(forks(1)).secondary("nodeCpu", "#", forks(2));

        assertThat(compare(List.of(JmhJson.node(forks(1))), List.of(atTheSameRate))).isOne();
        assertThat(output()).contains("CPU time per request once warm 2.00×");
    }

    /** Releases up to 1.6.0 stored 0. */
    @ParameterizedTest
    @ValueSource(doubles = {Double.NaN, 0})
    void theRateDecidesWithoutCpuTimes(double unknown) throws IOException {
        JmhJson quick = JmhJson.node(forks(1)).secondary("nodeCpu", "#", forks(unknown));
        JmhJson slow = JmhJson.node(forks(2)).secondary("nodeCpu", "#", forks(unknown));

        assertThat(compare(List.of(quick), List.of(slow))).isOne();
        assertThat(report(quick.param("variant", "now"), slow.param("variant", "slow")))
                .contains("slow against now: speed 0.50×")
                .contains("The node's CPU time per request is not measured on this system.");
    }

    @Test
    void theLatencyOfAColdNodeDecidesWithoutCpuTimes() throws IOException {
        JmhJson quick = withoutCpuTime("ColdBenchmark.requests").secondary("p50", "#", forks(100));
        JmhJson slow = withoutCpuTime("ColdBenchmark.requests").secondary("p50", "#", forks(200));

        assertThat(compare(List.of(quick), List.of(slow))).isOne();
        assertThat(output()).contains("p50 latency 2.00×", "not measured on the new run's system");
    }

    @Test
    void anIdleNodeHasNoVerdictWithoutCpuTimes() throws IOException {
        List<JmhJson> idle = List.of(withoutCpuTime("IdleBenchmark.nap"));

        assertThat(compare(idle, idle)).isEqualTo(2);
        assertThat(output()).contains("1 can't tell.", "The node's idle CPU time is not measured",
                "neither side has a value for it");
    }

    private static JmhJson withoutCpuTime(String benchmark) {
        return time("gcounter.bench.wholenode." + benchmark, 1).secondary("cpu", "#", forks(Double.NaN));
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
        assertThat(output()).contains("Different nodes per fork: one for old, several for new.");
        assertThat(compare(oneOfTwo, oneOfThree)).isZero();
        assertThat(output()).doesNotContain("Different");
    }

    /** An earlier release did not record that it could not pin, and its results must stay usable as a reference. */
    @ParameterizedTest
    @CsvSource({"2, true", "1, false"})
    void nodesThatCouldNotBePinnedAreComparedWithStoredOnes(int nodes, boolean hasRemark) throws IOException {
        JmhJson stored = JmhJson.node(forks(2)).field("measurementIterations", nodes);
        JmhJson now = JmhJson.node(forks(2)).field("measurementIterations", nodes).field("pinning", "impossible");

        assertThat(compare(List.of(stored), List.of(now))).isZero();
        assertThat(output().contains("Different pinning: half of the processors for old, none for new."))
                .as(output()).isEqualTo(hasRemark);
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
    void variantsOfOneBenchmarkDoNotHideTheBaselinesOfAnother() throws IOException {
        assertThat(report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 3).param("variant", "new"),
                JmhJson.node(forks(1)), JmhJson.node(forks(2)).param("node", "mutex")))
                .contains("new against old: time per operation 3.00×", "counter against mutex: speed 2.00×");
    }

    @Test
    void aVariantWithoutAnyCostWins() throws IOException {
        assertThat(report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 0).param("variant", "new")))
                .contains("new against old: time per operation 0 ns/op against 1, better");
    }

    private static JmhJson variant(String name, double... forks) {
        return new JmhJson("a.B.c", DoubleStream.of(forks).mapToObj(fork -> new double[] {fork})
                .toArray(double[][]::new)).param("variant", name);
    }

    @Test
    void roundsThatAreFarOffInOneDirectionAreCountedAndNamed() throws IOException {
        assertThat(report(variant("old", 50, 50, 50, 50, 50, 50, 50, 50, 50, 50),
                variant("new", 50, 50, 150, 50, 50, 50, 150, 50, 50, 50)))
                .contains("), can't tell", "In rounds 3 and 7, the ratio of new to old is 3 times its median.");
    }

    @ParameterizedTest
    @CsvSource({"100", "105.1"})
    void aRoundThatIsFarOffCountsAtAnyRatio(double usual) throws IOException {
        double[] old = DoubleStream.generate(() -> 100).limit(20).toArray();
        double[] now = DoubleStream.concat(DoubleStream.generate(() -> usual).limit(19), DoubleStream.of(1.95 * usual))
                .toArray();

        assertThat(bench("report", file("results.json", List.of(variant("old", old), variant("new", now))),
                "--threshold", "10.5")).isEqualTo(2);
    }

    private int gate(JmhJson old, JmhJson now) throws IOException {
        return bench("report", file("results.json", List.of(old, now)), "--threshold", "5");
    }

    @ParameterizedTest
    @CsvSource({"100, 100, 0", "100, 145, 2", "100, 40, 0", "101, 250, 2", "110, 110, 1", "110, 250, 1", "110, 9e9, 1"})
    void oneSlowForkInTenNeitherPassesNorHidesALoss(double usual, double last, int status) throws IOException {
        double[] old = {100, 100.2, 99.8, 100, 100.1, 99.9, 100, 100.3, 99.7, 100};
        double[] now = {usual, usual, usual, usual, usual, usual, usual, usual, usual, last};

        assertThat(gate(variant("old", old), variant("new", now))).as(this::output).isEqualTo(status);
        assertThat(gate(variant("old", old), variant("new", now).field("rounds", null))).as(this::output)
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"3, 5, 1, 2", "5, 3, 1, 2", "3, 5, 0.5, 2", "3, 5, 2, 1"})
    void theSurvivorsOfACrashPassNoGate(int oldForks, int newForks, double nanos, int status) throws IOException {
        assertThat(compare(List.of(time("a.B.c", 1).field("forks", oldForks)),
                List.of(time("a.B.c", nanos).field("forks", newForks)))).isEqualTo(status);
        assertThat(output()).contains("2 of 5 forks are missing").doesNotContain("passes", "Where there is no verdict");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--all", "--threshold=5"})
    void aResultReadsTheSameEverywhere(String flag) throws IOException {
        List<JmhJson> rates = Stream.of(variant("old", 100, 100, 100), variant("new", 82, 83, 84))
                .map(entry -> entry.field("mode", "thrpt").unit("ops/s")).toList();
        bench("report", file("results.json", rates), flag);
        List<String> texts = new ArrayList<>(List.of(output()));
        for (String name : List.of("report.txt", "report.md", "report.html", "plots/experiment.svg")) {
            texts.add(Files.readString(directory.resolve(name)));
        }

        assertThat(texts).allSatisfy(text -> assertThat(text).contains("new against old", "speed"));
        assertThat(texts).allSatisfy(text -> assertThat(RESULT.matcher(text).results().map(MatchResult::group))
                .containsOnly("0.83× (0.79 to 0.87), worse"));
    }

    @Test
    void onlyForksThatSharedARoundArePaired() throws IOException {
        JmhJson old = variant("old", 10, 20, 30, 40);
        JmhJson now = variant("new", 11, 22, 33, 44);

        assertThat(report(old, now)).contains("), worse");
        assertThat(report(old, now.field("rounds", "others"))).contains("), can't tell", "not run in the same rounds");
        assertThat(report(old.field("rounds", null), now.field("rounds", null))).contains("), can't tell");
    }

    /** Three equal forks with these times and counts. */
    private static List<JmhJson> sampled(String unit, double[]... buckets) {
        double[][][] fork = {buckets};
        return List.of(time("a.B.c", 1).field("mode", "sample").field("primaryMetric",
                Map.of("scoreUnit", unit, "rawDataHistogram", List.of(fork, fork, fork))));
    }

    private static double[] bucket(double time, int count) {
        return new double[] {time, count};
    }

    @ParameterizedTest
    @CsvSource({"ns/op, 40, 80", "ns/op, 41, 83", "us/op, 0.1, 0.2"})
    void oneTickOfTheTimerIsNoDifference(String unit, double fast, double slow) throws IOException {
        assertThat(compare(sampled(unit, bucket(fast, 510), bucket(slow, 490)),
                sampled(unit, bucket(fast, 490), bucket(slow, 510)))).isZero();
        assertThat(output()).contains("one tick of the timer at most: B.c p50").doesNotContain("worse");
    }

    @ParameterizedTest
    @CsvSource({"ms/op, 10, 10.2, 19", "ns/op, 30, 33, 60", "ms/op, 10, 20, 30"})
    void aGapBetweenSamplesIsNoTick(String unit, double usual, double tail, double longerTail) throws IOException {
        assertThat(compare(sampled(unit, bucket(usual, 980), bucket(tail, 20)),
                sampled(unit, bucket(usual, 980), bucket(longerTail, 20)))).isOne();
        assertThat(output()).containsPattern("B.c p99 latency .*, worse").doesNotContain("tick");
    }

    @Test
    void aFineTimerHasNoLongTick() throws IOException {
        double[][] dense = IntStream.range(25, 30).mapToObj(time -> bucket(time, 1000)).toArray(double[][]::new);

        assertThat(compare(sampled("ns/op", dense), sampled("ns/op", ObjectArrays.concat(dense, bucket(46, 60)))))
                .isOne();
    }

    @Test
    void forksThatLandOnEitherOfTwoTicksPass() throws IOException {
        double[][][] early = {{bucket(100, 991), bucket(200, 9)}};
        double[][][] late = {{bucket(100, 989), bucket(200, 11)}};
        List<JmhJson> both = List.of(time("a.B.c", 1).field("mode", "sample").field("primaryMetric",
                Map.of("scoreUnit", "ns/op", "rawDataHistogram", List.of(early, late, early))));

        assertThat(compare(both, both)).as(this::output).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0 0 0, 24 24 56, 1", "24 24 56, 0 0 0, 0", "0.004 0.05, 0.004 0.05, 0",
        "24 24 48, 24 24 48, 0", "24 24 48, 24 24 24, 0", "0 24, 24 0, 0", "24 24 48, 24 48 48, 2",
        "24 24 24, 0 0 48, 2", "0.0001 0.0001 24 0.0001 24, 96 96 96 96 96, 1", "0.3 24, 96 96, 1",
        "1000 1200, 1500 1270, 2", "24 24 24 24 200, 24 64 64 64 64, 2"})
    void anAllocationThatScattersIsJudged(String old, String now, int status) throws IOException {
        assertThat(bench("compare", file("old.json", allocating(old)), file("new.json", allocating(now)), "--fail-on",
                "alloc", "--out", directory.toString())).as(this::output).isEqualTo(status);
    }

    private static List<JmhJson> allocating(String bytes) {
        double[][] forks = Stream.of(bytes.split(" ")).map(fork -> new double[] {Double.parseDouble(fork)})
                .toArray(double[][]::new);
        return List.of(time("a.B.c", 1).secondary(ALLOCATION, "B/op", forks));
    }

    private static JmhJson oneFork(String benchmark, double nanos) {
        return new JmhJson(benchmark, new double[][] {{nanos}}).field("rounds", null);
    }

    @Test
    void oneForkGivesTheFactorsAndTheAdviceOnce() throws IOException {
        List<JmhJson> entries = new ArrayList<>(List.of(oneFork("a.Set.hash", 1), oneFork("a.Set.tree", 3)));
        for (int size = 10; size <= 1000; size *= 10) {
            entries.add(oneFork("a.List.array", size).param("size", Integer.toString(size)));
            entries.add(oneFork("a.List.linked", 40 * size).param("size", Integer.toString(size)));
        }

        assertThat(bench("report", file("results.json", entries), "--by", "method")).isZero();
        assertThat(output()).containsOnlyOnce("at least five forks").doesNotContain("Welch").contains(
                "Set, tree against hash: time per operation 3.00× (no interval)",
                "List size=1000, linked against array: time per operation 40× (no interval)");
    }

    @ParameterizedTest
    @CsvSource({"24, 1024, 1", "0, 24, 1", "24, 24, 2", "0, 0, 2", "1024, 24, 2"})
    void oneForkDecidesOnAllocationButNotOnTime(double old, double now, int status) throws IOException {
        String before = file("old.json",
                List.of(oneFork("a.B.c", 1).secondary(ALLOCATION, "B/op", new double[][] {{old}})));
        String after = file("new.json",
                List.of(oneFork("a.B.c", 9).secondary(ALLOCATION, "B/op", new double[][] {{now}})));

        assertThat(bench("compare", before, after, "--fail-on", "alloc", "--out", directory.toString()))
                .isEqualTo(status);
        assertThat(output()).contains(" 1 can't tell.");
    }

    @ParameterizedTest
    @CsvSource({", 5000, 1", "shared, 5000, 1", ", 0.2, 2", "shared, 0.2, 2"})
    void aCountThatIsSometimesZeroIsCompared(String rounds, double drops, int status) throws IOException {
        String old = file("old.json", List.of(time("a.B.c", 1).field("rounds", rounds)
                .secondary("drops", "#", new double[][] {{0}, {1}, {0}})));
        String now = file("new.json", List.of(time("a.B.c", 1).field("rounds", rounds)
                .secondary("drops", "#", forks(drops))));

        assertThat(bench("compare", old, now, "--fail-on", "drops", "--out", directory.toString())).isEqualTo(status);
    }

    @Test
    void thePageLeadsWithWhatDecidesTheStatus() throws IOException {
        JmhJson noisy = new JmhJson("a.B.noisy", new double[][] {{60}, {100}, {190}}).field("rounds", null);
        JmhJson noisier = new JmhJson("a.B.noisy", new double[][] {{90}, {150}, {280}}).field("rounds", null);

        assertThat(compare(List.of(noisy, time("a.B.c", 100)), List.of(noisier, time("a.B.c", 120)))).isOne();
        assertThat(firstParagraph())
                .startsWith("The largest confirmed loss is in B.c, new against old: time per operation 1.20×");
        assertThat(compare(List.of(time("a.B.c", 100), noisy), List.of(time("a.B.c", 10), noisier))).isEqualTo(2);
        assertThat(firstParagraph()).startsWith("There is no verdict on B.noisy");
    }

    private String firstParagraph() throws IOException {
        return Files.readString(directory.resolve("comparison.html")).split("<p[ >][^>]*>", 2)[1];
    }

    @ParameterizedTest
    @CsvSource({"avgt, ns/op, 250 200 160, true", "thrpt, ops/s, 160 200 250, true", "thrpt, ops/s, 250 200 160, false",
        "avgt, ns/op, 105 102 100, false", "avgt, ns/op, 200 250 160, false", "ss, ns/op, 250 200 160, false"})
    void timesThatStillFallGetARemark(String mode, String unit, String iterations, boolean isRemarked)
            throws IOException {
        double[] scores = Stream.of(iterations.split(" ")).mapToDouble(Double::parseDouble).toArray();

        compare(List.of(time("a.B.c", 200, 200, 200).field("mode", mode).unit(unit)),
                List.of(time("a.B.c", scores).field("mode", mode).unit(unit)));

        assertThat(output().contains("measured: B.c run=new. Lengthen it")).as(this::output).isEqualTo(isRemarked);
    }

    @Test
    void thePageOnManyResultsIsSmallerThanTheirFiles() throws IOException {
        List<JmhJson> many = IntStream.range(0, 1500).mapToObj(i -> time("a.B" + i + ".c", 1, 1, 1, 1, 1)
                .secondary("gc.time", "ms", forks(7, 7, 7, 7, 7))).toList();

        assertThat(compare(many, many)).isZero();
        assertThat(directory.resolve("comparison.html")).content().contains("B1499.c", "also has gc.time")
                .hasSizeLessThan(2 * many.toString().length());
    }

    @Test
    void allocationAndPartsAreShownAndCountOnRequest() throws IOException {
        String old = file("old.json", List.of(time("a.B.c", 9).field("threads", 2)
                .secondary("gc.alloc.rate.norm", "B/op", forks(0)).secondary("offer", "ns/op", forks(1))));
        String now = file("new.json", List.of(time("a.B.c", 9).field("threads", 2)
                .secondary("gc.alloc.rate.norm", "B/op", forks(64)).secondary("offer", "ns/op", forks(5))));
        String out = directory.toString();

        assertThat(bench("compare", old, now, "--out", out)).isZero();
        assertThat(output()).contains("64 B/op against 0, worse", "offer 5.00×", "--fail-on alloc,offer");
        assertThat(directory.resolve("comparison.html")).content()
                .contains("largest change is in B.c, new against old: allocation");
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

        assertThat(report(entries.toArray(JmhJson[]::new))).as("seed 1").contains("not after Holm's correction")
                .doesNotContain(", worse", ", better");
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
                .contains("`x|<b>@y` against cheap: ", "| `x\\|<b>@y` against cheap | cheap | `x\\|<b>@y` |",
                        "| 0.99 to 1.01 | 8.91 to 9.09 |");
        JsonNode verdicts = new ObjectMapper().readTree(directory.resolve("verdicts.json").toFile());
        assertThat(verdicts.at("/comparisons/0/verdict").asString()).isEqualTo("slower");
        String manual = Files.readString(Path.of("doc/reports.md"));
        for (String object : List.of("", "/comparisons/0", "/comparisons/0/variant")) {
            verdicts.at(object).propertyNames().forEach(name -> assertThat(manual).contains("`" + name + "`"));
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

        assertThat(bench("run", "NodeBenchmark", "-p", "mix=adds,reads", "--out", out.toString())).isEqualTo(254);
        assertThat(output()).contains("-p mix takes one of adds, mixed, not \"reads\"").hasLineCount(1);
        assertThat(bench("run", "FloodBenchmark", "-p", "window=16k", "--out", out.toString())).isEqualTo(254);
        assertThat(output()).contains("-p window takes a whole number", "not \"16k\"");
        assertThat(out).doesNotExist();
    }

    @Test
    void aReportPrintsItsAnswer() throws IOException {
        report(time("a.B.c", 1).param("variant", "old"), time("a.B.c", 3).param("variant", "new"));

        assertThat(output()).startsWith("Report: ").contains("new against old: time per operation 3.00×");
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
