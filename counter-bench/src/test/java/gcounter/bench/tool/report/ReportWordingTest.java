package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.JmhJson;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.comparison.QualityGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A report says what its figures mean, and under which conditions they were measured. */
class ReportWordingTest {
    private static final Criteria FAIL_ON_ALLOCATION =
            new Criteria("", new QualityGate(OptionalDouble.of(5), List.of("alloc"), Map.of()));

    @TempDir
    private Path directory;

    private Results results(JmhJson... entries) throws IOException {
        return Results.read(Files.writeString(directory.resolve(Results.FILE), List.of(entries).toString()));
    }

    private String report(JmhJson... entries) throws IOException {
        BenchReport.write(results(entries), Criteria.USUAL, directory);
        return Files.readString(directory.resolve("report.txt"));
    }

    private static JmhJson rate(String benchmark, double rate) {
        return new JmhJson("gcounter.bench." + benchmark, JmhJson.forks(rate)).field("mode", "thrpt").unit("ops/s");
    }

    private static JmhJson flood(String node, double rate) {
        return rate("wholenode.FloodBenchmark.requests", rate).param("node", node).param("mix", "mixed")
                .param("cores", "all");
    }

    private static JmhJson store(String node, double rate) {
        return rate("wholenode.StoreBenchmark.add", rate).param("node", node).param("storeMicros", "1000");
    }

    private static JmhJson arrival(String node, String storeMicros) {
        return rate("wholenode.ArrivalBenchmark.adds", 1).param("node", node).param("storeMicros", storeMicros)
                .secondary("p50", "#", JmhJson.forks(1));
    }

    /** The fork has two iterations, and this node only one. So it has shared the fork, and was pinned. */
    private static JmhJson pinnedCold(String node) {
        return rate("wholenode.ColdBenchmark.requests", 1).param("node", node).field("measurementIterations", 2)
                .secondary("cpu", "#", JmhJson.forks(1))
                .secondary("started", "#", JmhJson.forks(1))
                .secondary("start", "#", JmhJson.forks(1));
    }

    private static JmhJson contention(String path, String burst) {
        return rate("addpath.ContentionBenchmark.handlers1", 1).param("path", path).param("burst", burst)
                .field("pinning", "handler and flusher apart").secondary(Score.ALLOCATION, "B/op", JmhJson.forks(4));
    }

    private static JmhJson iterations(String method, int count, String time) {
        return new JmhJson("a.Map." + method, JmhJson.forks(1)).field("measurementIterations", count)
                .field("measurementTime", time);
    }

    @Test
    void theFloodLeadsWithTheMutexAndKeepsALossToAnotherBaseline() throws IOException {
        assertThat(report(flood("counter", 2), flood("locked", 4), flood("mutex", 1))).contains("""
                ## A flood through a whole node
                Flood (mixed, all cores), counter against mutex: speed 2.00× (2.00 to 2.00), counter is better
                Flood (mixed, all cores), counter against locked: speed 0.50× (0.50 to 0.50), counter is worse
                """);
    }

    @Test
    void theGainFromBatchingStandsUnderThatWord() throws IOException {
        assertThat(report(store("counter", 100), store("mutex", 100), store("no_groups", 1)))
                .containsPattern("## Batching: .*\n.*against no_groups: speed 100×");
        assertThat(directory.resolve("plots/overview.svg")).content().containsSubsequence("batching", "100×");
    }

    @Test
    void aTermIsDefinedOnceAlsoWithoutASummary() throws IOException {
        String definition = "Mixed: two reads for each add.";

        assertThat(report(flood("counter", 2), flood("mutex", 1))).containsOnlyOnce(definition);
        assertThat(report(flood("counter", 2))).containsOnlyOnce(definition);
    }

    @ParameterizedTest
    @CsvSource({"20000, 20 ms", "500, 0.5 ms"})
    void theSlowStoreHasTheRoundTripOfTheRun(String micros, String shown) throws IOException {
        assertThat(report(arrival("counter", micros), arrival("mutex", micros)))
                .contains("Slow store (" + shown + "), counter against mutex");
    }

    @Test
    void aColdNodesRequestsArePinnedButItsStartIsNot() throws IOException {
        assertThat(report(pinnedCold("counter"), pinnedCold("mutex"))).containsSubsequence("Pinned: a node has half",
                "Cold, pinned, counter against mutex: CPU time per request",
                "Cold, pinned after the start, counter against mutex: CPU time including the start",
                "Cold, counter against mutex: CPU time until init_ok",
                "## A cold node at").doesNotContain("while cold");
    }

    @Test
    void nothingIsCalledPinnedIfTheRunCouldNotPin() throws IOException {
        JmhJson counter = pinnedCold("counter").field("pinning", "impossible");
        JmhJson mutex = pinnedCold("mutex").field("pinning", "impossible");

        assertThat(report(counter, mutex)).contains("Cold, counter against mutex: CPU time per request")
                .doesNotContainIgnoringCase("pinned");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 processors (AMD EPYC), Linux 6.1 amd64, Java 17                | true
            1 processor (AMD EPYC), CPU quota of 1 core, Linux 6.1, Java 17  | true
            an unknown machine                                               | true
            1 processor (AMD EPYC), Linux 6.1 amd64, Java 17                 | false
            10 processors, Mac OS X 15.1 aarch64, Java 17                    | false
            """)
    void theMachineOfAnOlderRunDecidesWhetherItWasPinned(String machine, boolean wasPinned) throws IOException {
        Files.writeString(directory.resolve("results.environment.json"), "{\"machine\":\"" + machine + "\"}");

        assertThat(report(pinnedCold("counter"), pinnedCold("mutex")))
                .contains("Cold, " + (wasPinned ? "pinned, " : "") + "counter against mutex: CPU time per request");
    }

    @Test
    void theSummaryMarksPinnedThreads() throws IOException {
        assertThat(report(contention("node", "1"), contention("lock", "1"))).containsSubsequence(
                "Threads apart: the handler was pinned", "1 handler, parsing, threads apart, node", "## Contention");
    }

    @Test
    void onlyTheBytesOfBurstsAreMostlyJmhs() throws IOException {
        assertThat(report(contention("node", "64"))).containsSubsequence("bytes/op", "JMH's own allocation");
        assertThat(report(contention("node", "1"))).contains("bytes/op").doesNotContain("JMH's own allocation");
    }

    @ParameterizedTest
    @CsvSource({"node=mutex, counter is better", "node=counter, mutex is worse"})
    void aVerdictNamesItsSideWhenBaselinesAreTheVariants(String by, String verdict) throws IOException {
        Results results = results(flood("counter", 2), flood("mutex", 1));
        BenchReport.write(results, new Criteria(by, QualityGate.USUAL), directory);

        assertThat(directory.resolve("report.txt")).content().contains(verdict).doesNotContain(", better", ", worse");
    }

    @Test
    void iterationsThatBothRunsShareAreStatedOnce() throws IOException {
        Results both = results(iterations("get", 10, "100 ms"), iterations("put", 5, "1 s"));

        assertThat(new MethodSection(ComparedResults.of(both, both, Criteria.USUAL), false).iterations())
                .containsExactly("Iterations in Map.get: 10 of 100 ms.", "Iterations in Map.put: 5 of 1 s.");
    }

    @Test
    void statesTheIterationsThatTheFileHas() throws IOException {
        JmhJson warm = iterations("get", 50, "20 ms").field("warmupIterations", 2).field("warmupTime", "1 s");
        JmhJson shots = iterations("put", 3, "1 s").field("mode", "ss").field("warmupIterations", 0);
        JmhJson unknown = new JmhJson("a.Map.size", JmhJson.forks(1));

        assertThat(report(warm)).contains("Iterations: 2 of 1 s to warm up, then 50 of 20 ms.");
        assertThat(report(shots, unknown)).contains("Iterations in Map.put: 3 single shots.");
        assertThat(report(unknown)).doesNotContain("Iterations");
    }

    @Test
    void shorterIterationsExplainALossButStillFailTheGate() throws IOException {
        Results old = results(iterations("get", 10, "100 ms").secondary(Score.ALLOCATION, "B/op", JmhJson.forks(1.5)));
        Results now = results(iterations("get", 50, "20 ms").secondary(Score.ALLOCATION, "B/op", JmhJson.forks(4.3)));
        BenchReport report = new BenchReport(ComparedResults.of(old, now, FAIL_ON_ALLOCATION), List.of(), false);
        report.writeComparison(directory);

        assertThat(report.findings().outcome()).isEqualTo(OverallVerdict.SLOWER);
        assertThat(report.answer()).contains("100 ms for old, 20 ms for new", "the same -r and -i: Map.get.");
        assertThat(directory.resolve("comparison.md")).content().contains(
                "old run's iterations in Map.get: 10 of 100 ms.", "new run's iterations in Map.get: 50 of 20 ms.");
        assertThat(ComparedResults.of(now, now, FAIL_ON_ALLOCATION).findings().remarks())
                .noneMatch(remark -> remark.contains("-r and -i"));
    }
}
