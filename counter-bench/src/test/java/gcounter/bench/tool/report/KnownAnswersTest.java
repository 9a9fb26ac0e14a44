package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.JmhCorrections;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks the unit, the direction and the aggregation of each printed figure against answers computed by hand. */
class KnownAnswersTest {
    private static final String ADD_PATH = "addpath.AddPathBenchmark.handlers1";
    private static final String COLD = "wholenode.ColdBenchmark.requests";
    private static final String NAP = "wholenode.IdleBenchmark.nap";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    /** @param params such as {@code path=node burst=1} */
    private static ObjectNode entry(String benchmark, String params, String mode, String unit, String rawData)
            throws IOException {
        ObjectNode entry = JSON.createObjectNode().put("benchmark", "gcounter.bench." + benchmark).put("mode", mode)
                .put("threads", 1).put("rounds", "all");
        Pattern.compile("(\\w+)=(\\S+)").matcher(params).results()
                .forEach(param -> entry.withObject("/params").put(param.group(1), param.group(2)));
        entry.putObject("primaryMetric").put("scoreUnit", unit)
                .set(mode.equals("sample") ? "rawDataHistogram" : "rawData", JSON.readTree(rawData));
        return entry;
    }

    private static ObjectNode with(ObjectNode entry, String counter, String unit, String rawData) throws IOException {
        entry.withObject("/secondaryMetrics").putObject(counter).put("scoreUnit", unit)
                .set("rawData", JSON.readTree(rawData));
        return entry;
    }

    private static ObjectNode path(String name, String rawData) throws IOException {
        return entry(ADD_PATH, "burst=1 path=" + name, "thrpt", "ops/us", rawData);
    }

    private static ObjectNode cold(String params, String counter, String rawData) throws IOException {
        return with(entry(COLD, params, "ss", "s/op", thrice(1)), counter, "#", rawData);
    }

    private static String thrice(Object fork) {
        return Collections.nCopies(3, List.of(fork)).toString();
    }

    private Results read(ObjectNode... entries) throws IOException {
        return Results.read(Files.writeString(directory.resolve("results.json"), List.of(entries).toString()));
    }

    private String report(ObjectNode... entries) throws IOException {
        BenchReport.write(read(entries), Criteria.USUAL, directory);
        return Files.readString(directory.resolve("report.txt")).replaceAll(" +", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            avgt  | 5    | us/op   | 5000 | ns/op  | 1.00× (1.00 to 1.00), passes 5 5 µs/op
            avgt  | 5000 | ns/op   | 10   | us/op  | 2.00× (2.00 to 2.00), worse 5,000 10,000 ns/op
            thrpt | 60   | ops/min | 2    | ops/s  | 2.00× (2.00 to 2.00), better 60 120 ops/min
            thrpt | 4000 | ops/s   | 1    | ops/ms | 0.25× (0.25 to 0.25), worse
            avgt  | 100  | ops/s   | 200  | ops/s  | 2.00× (2.00 to 2.00), better
            avgt  | 100  | ops/s   | 200  | ops/s  | mode avgt, but the unit ops/s. The unit decides: more is better.
            thrpt | 100  | ms/op   | 200  | ms/op  | 2.00× (2.00 to 2.00), worse
            avgt  | 1    | ops/s   | 9    | s/op   | be compared: old is in ops/s, and new is in s/op.
            thrpt | 9    | MB/s    | 1    | GB/s   | 0 slower, 0 faster, 0 not slower
            """)
    void twoRunsAreComparedInOneUnit(String mode, int old, String oldUnit, int now, String unit, String expected)
            throws Exception {
        ComparedResults compared = ComparedResults.of(read(entry("A.b", "", mode, oldUnit, thrice(old))),
                read(entry("A.b", "", mode, unit, thrice(now))), Sample.FIVE_PERCENT);
        assertThat(new BenchReport(compared, List.of(), true).answer().replaceAll(" +", " ")).contains(expected);
    }

    @Test
    void joinedFilesAreConvertedOrRejected() throws Exception {
        ObjectNode micros = entry("A.b", "", "sample", "us/op", "[[[[2,1]]]]");
        assertThat(read(micros, entry("A.b", "", "sample", "ms/op", "[[[[3,1]]]]")).scores().get(0).values("p99")
                .byRound()).containsExactly(2.0, 3000.0);
        assertThatThrownBy(() -> read(micros, entry("A.b", "", "sample", "ops/s", "[[[[3,1]]]]")))
                .hasMessageContaining("result 2 is in ops/s, but an earlier one of A.b is in us/op");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thrpt  | ops/us | 40       | 20       | mean ops/µs | lock 2.00× (2.00 to 2.00), node is better 20 20 3
            thrpt  | ops/s  | 4e7      | 2e7      | mean ops/µs | lock 2.00× (2.00 to 2.00), node is better 20 20 3
            avgt   | ns/op  | 40       | 20       | mean ns/op  | lock 2.00× (2.00 to 2.00), node is worse 20 20 3
            sample | us/op  | [[40,1]] | [[20,1]] | -bm sample  | p99 lock 2.00× (2.00 to 2.00), node is worse 20 20 3
            """)
    void aQuestionFollowsModeAndUnit(String mode, String unit, String node, String lock, String label, String row)
            throws Exception {
        assertThat(report(entry(ADD_PATH, "burst=1 path=node", mode, unit, thrice(node)),
                entry(ADD_PATH, "burst=1 path=lock", mode, unit, thrice(lock)))).contains(label, row);
    }

    @ParameterizedTest
    @CsvSource({"cpu, µs/op", "started, µs/op", "start, ms", "p50, µs"})
    void aColdNodeCountsWithTheMeanOfItsLife(String counter, String unit) throws Exception {
        assertThat(report(cold("node=counter", counter, thrice("910,10,10,10,10,10,10,10,10,10")),
                cold("node=mutex", counter, thrice(80))))
                .contains("mean " + unit + " ", "counter 100 100 3", "mutex 1.25× (1.25 to 1.25), counter is worse");
    }

    @ParameterizedTest
    @CsvSource({"thrpt, ops/us, 0.5", "thrpt, ops/ms, 500", "avgt, us/op, 2"})
    void halfACoreIsHalfACoreInAnyUnit(String mode, String unit, double cpu) throws Exception {
        ObjectNode entry = with(entry(NAP, "idle=spin", mode, unit, thrice(7)), "cpu", unit, thrice(cpu));
        assertThat(report(entry)).contains("mean cores", "spin 0.5 0.5 3");
        JmhCorrections.correctScores(entry);
        assertThat(report(entry)).contains("mean cores", "spin 0.5 0.5 3");
        assertThat(entry.at("/primaryMetric/score").asDouble()).isEqualTo(0.5);
        assertThat(entry.get("mode").asString()).as("less is better, for other tools").isEqualTo("avgt");
        assertThat(read(entry).scores().get(0).key().mode()).isEqualTo(mode);
    }

    @Test
    void aStalledIterationCountsWithItsFewSamples() throws Exception {
        String stalled = thrice("[[50,1000]],[[50,1000]],[[2000,3]]");
        assertThat(report(entry("wholenode.IdleBenchmark.add", "idle=park", "sample", "us/op", thrice("[[90,1000]]")),
                entry("wholenode.IdleBenchmark.add", "idle=yield", "sample", "us/op", stalled)))
                .contains("p50 yield 1.80× (1.80 to 1.80), park is worse 50 50 3");
    }

    @Test
    void theLastIterationHasThePercentileOfAllSamples() throws Exception {
        ObjectNode node = with(cold("node=counter", "p50", thrice("900,60,50")), "samples", "#", thrice("3,6,9"));
        assertThat(report(node)).contains("counter 50 50 3");
        JmhCorrections.summarize(node);
        assertThat(node.at("/secondaryMetrics/p50/score").asDouble()).isEqualTo(50);
    }

    @Test
    void baselinesInOtherUnitsAreConverted() throws Exception {
        ObjectNode lock = entry(ADD_PATH, "burst=1 path=lock", "thrpt", "ops/s", "[[2e7],[2e7]]");
        assertThat(report(path("node", thrice(40)), lock))
                .contains("lock 2.00× (2.00 to 2.00), node is better 20 20 2 40 against 20");
    }

    @ParameterizedTest
    @CsvSource({"cpu, true", "start, false", "started, false"})
    void anOptionGetsNoCreditForTheStart(String counter, boolean isCompared) throws Exception {
        String text = report(cold("node=counter", counter, thrice(1)), cold("node=own_thread", counter, thrice(2)));
        assertThat(text.contains("own_thread 0.50×")).as(text).isEqualTo(isCompared);
    }

    @Test
    void aTinyRatioKeepsItsDigits() throws Exception {
        assertThat(report(path("node", thrice(1)), path("lock", thrice(4000)))).contains("speed 0.00025× (");
    }

    @Test
    void anotherValueOfAParameterIsNeitherMixedInNorLost() throws Exception {
        assertThat(report(cold("node=counter requests=9", "cpu", thrice(300)),
                cold("node=counter requests=90", "cpu", thrice(50)), cold("node=mutex requests=9", "cpu", thrice(100)),
                cold("node=mutex requests=90", "cpu", thrice(100))))
                .containsSubsequence("mutex 3.00×", "requests=9\n", "mutex 0.50×", "requests=90 ");
    }

    @Test
    void aForkWithoutAFigureKeepsItsRound() throws Exception {
        assertThat(report(path("node", "[[2],[],[200],[2000]]"), path("lock", "[[1],[10],[100],[1000]]")))
                .contains("node 734 2 to 2,000 † 3", "lock 2.00× (2.00 to 2.00), node is better");
        assertThat(read(path("node", "[[1]]"), with(path("node", "[[1]]"), "x", "#", "[[5]]")).scores().get(0)
                .values("x").byRound()).containsExactly(Double.NaN, 5.0);
    }

    @Test
    void theBestBaselineIsTheBestWithinRounds() throws Exception {
        // The machine became ten times as fast after synchronized had dropped out.
        assertThat(report(path("node", "[[4],[4],[4],[40]]"), path("lock", "[[1],[1],[1],[10]]"),
                path("synchronized", thrice(2)), path("striped", thrice(1))))
                .contains("node against synchronized: speed 2.00×");
    }

    @Test
    void aWinHasToHoldAgainstACloseRunnerUp() throws Exception {
        assertThat(report(path("node", thrice(40)), path("lock", thrice(20)), path("synchronized", "[[5],[19],[70]]"),
                path("striped", thrice(1)))).containsPattern("node against synchronized: .*, can't tell");
        assertThat(report(path("node", thrice(40)), path("lock", thrice(20)), path("synchronized", "[[1],[5],[25]]"),
                path("striped", thrice(1))))
                .contains("node against lock: speed 2.00× (2.00 to 2.00), node is better");
    }

    @Test
    void theDriversAllocationsAreNotShownAsTheNodes() throws Exception {
        assertThat(report(with(path("node", thrice(1)), Score.ALLOCATION, "B/op", thrice(40.003))))
                .contains("bytes/op", "node 1 1 3 40\n");
        assertThat(report(with(cold("node=counter", "cpu", thrice(1)), Score.ALLOCATION, "B/op", thrice(40))))
                .doesNotContain("bytes/op");
    }

    @Test
    void anExperimentShowsEachFigureInItsUnitAndDirection() throws Exception {
        String node = "wholenode.NodeBenchmark.request";
        assertThat(report(with(entry(node, "variant=before", "thrpt", "ops/s", thrice(10)), "nodeCpu", "#", thrice(1)),
                with(entry(node, "variant=now", "thrpt", "ops/s", thrice(20)), "nodeCpu", "#", thrice(3))))
                .contains("CPU time per request once warm now before 3.00× (3.00 to 3.00), worse 3 µs/op",
                        "speed now before 2.00× (2.00 to 2.00), better 20 ops/s");
    }

    /** The machine halves its speed for the last four turns of both nodes. */
    @Test
    void aChangeOfTheMachinesSpeedHitsBothNodes() throws Exception {
        String before = "10, 10, 10, 10, 10, 10, 20, 20, 20, 20";
        String now = "11, 11, 11, 11, 11, 11, 22, 22, 22, 22";
        String node = "wholenode.NodeBenchmark.request";
        assertThat(report(entry(node, "variant=before", "avgt", "us/op", thrice(before)),
                entry(node, "variant=now", "avgt", "us/op", thrice(now))))
                .contains("1.10× (1.10 to 1.10), worse 15.4", "now against before: time per operation 1.10×");
        String sample = "[[$0, 1]]";
        assertThat(report(entry(node, "variant=before", "sample", "us/op", thrice(before.replaceAll("\\d+", sample))),
                entry(node, "variant=now", "sample", "us/op", thrice(now.replaceAll("\\d+", sample)))))
                .contains("p50 latency now before 1.10× (1.10 to 1.10), worse");
    }

    @Test
    void aForeignBenchmarkKeepsItsScoreAndItsThreads() throws Exception {
        ObjectNode one = with(entry("A.b", "", "thrpt", "ops/s", thrice(7)), "cpu", "#", thrice(1));
        assertThat(report(one, one.deepCopy().put("threads", 8))).contains("threads=1 7 ops/s", "threads=8 7 ops/s");
    }

    @Test
    void otherToolsSeeTheFiguresOfTheReport() throws Exception {
        ObjectNode cold = with(cold("node=counter", "cpu", "[[100,60],[120,80]]"), "start", "#", "[[9,9],[11,11]]");
        ObjectNode sampled = entry("wholenode.OneAddBenchmark.add", "node=counter", "sample", "us/op",
                thrice("[[5,9],[1000,1]]"));
        String before = report(cold, sampled);
        JmhCorrections.correctScores(cold);
        JmhCorrections.correctScores(sampled);
        assertThat(cold.get("primaryMetric").toString()).contains("\"score\":90.0", "\"scoreUnit\":\"us/op\"");
        assertThat(cold.at("/secondaryMetrics/start").toString()).contains("\"score\":10.0", "\"scoreUnit\":\"ms\"");
        assertThat(sampled.at("/primaryMetric/score").asDouble()).isEqualTo(5);
        assertThat(report(cold, sampled)).isEqualTo(before);
    }

    @Test
    void anEntryNamesTheJdkOfItsNode() throws Exception {
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        ObjectNode entry = JSON.createObjectNode().put("jdkVersion", "17");
        JmhCorrections.correctJdk(entry, directory);
        assertThat(entry.get("jdkVersion").asString()).isEqualTo("25.0.3");
    }
}
