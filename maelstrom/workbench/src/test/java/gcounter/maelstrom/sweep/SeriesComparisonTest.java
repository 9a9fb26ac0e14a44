package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.experiment.Variant;
import gcounter.lab.stats.RatioVerdict;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.RateResult;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SeriesComparisonTest {
    private static final List<Series> SERIES = Stream.of("before", "now").map(name -> new Series(Path.of("/bin/node"),
            "node", List.of(), "", 1, 0, "4n", new Variant(name, name, "", ""))).toList();

    private final Map<Point, TestFigures> tests = new LinkedHashMap<>();

    /** A round in which the machine takes so many times as long as in a quiet one. */
    private void round(double slower, double missing) {
        round(FakeFigures.of(Verdict.VALID, 0, slower, Map.of("us-per-op", 100 * slower)),
                FakeFigures.of(Verdict.VALID, missing, slower, Map.of("us-per-op", 120 * slower)));
    }

    private void round(TestFigures before, TestFigures now) {
        int round = tests.size() / 2;
        tests.put(grid().point(SERIES.get(0), 1000, round), before);
        tests.put(grid().point(SERIES.get(1), 1000, round), now);
    }

    private static TestFigures cpu(double cold, double warm) {
        return FakeFigures.of(Verdict.VALID, 0, 1,
                Map.of("us-per-op", 9.0, "cold-us-per-op", cold, "warm-us-per-op", warm));
    }

    private static Grid grid() {
        return new Grid(SERIES, List.of(1000.0), 1, Double.NaN, List.of(), null);
    }

    private List<String> answer() {
        SweepReport report = FakeFigures.report(grid(), tests);
        return (report.ratios() + report.answer()).replaceAll(" {2,}", " | ").strip().lines().toList();
    }

    @Test
    void comparesWithinEachRoundHoweverTheSpeedOfTheMachineChanges() {
        round(1, 0);
        round(3, 0);
        round(2, 0);
        assertThat(answer()).containsExactly(
                "rate | variant | quantity | ratio | rounds",
                "At 1,000/s | now against before | CPU per operation | 1.20× (1.20 to 1.20), worse | 3",
                "At 1,000/s | now against before | median latency of adds | 1.00× (1.00 to 1.00), equal | 3",
                "At 1,000/s | now against before | 99th percentile latency of adds | 1.00× (1.00 to 1.00), equal | 3",
                "At 1,000/s | now against before | messages per operation | 1.00× (1.00 to 1.00), equal | 3",
                "", "now against before: CPU per operation 1.20× (1.20 to 1.20), worse");
    }

    @Test
    void theThroughputAfterTheWarmUpDecidesIfEachTestHasOne() {
        round(FakeFigures.behind(500, 600), FakeFigures.behind(410, 438));
        round(FakeFigures.behind(500, 600), FakeFigures.behind(410, 438));
        assertThat(answer()).noneMatch(line -> line.contains("0.82×"))
                .last().asString().startsWith("now against before: throughput after the warm-up 0.73×");

        round(FakeFigures.behind(500, 600), FakeFigures.of(Verdict.VALID, 0.59, 1, Map.of()));
        assertThat(answer()).last().asString().startsWith("now against before: throughput 0.82×");
    }

    @Test
    void catchingUpIsNoThroughput() {
        double catchingUp = RateResult.afterWarmUp(1000, 2600, 2);
        round(FakeFigures.behind(900, 900), FakeFigures.behind(720, catchingUp));
        round(FakeFigures.behind(900, 900), FakeFigures.behind(720, catchingUp));

        assertThat(answer()).last().asString().startsWith("now against before: throughput 0.80×");
    }

    @Test
    void comparesTheThroughputWhereOneFallsShort() {
        round(1, 0.3);
        round(1, 0.3);
        assertThat(answer()).last().asString().startsWith("now against before: throughput 0.70×");
    }

    /** Slow adds leave the processors to the reads, so the median of all operations falls. */
    @Test
    void theLatencyOfAddsDecidesWithoutACpuTime() {
        for (int i = 0; i < 2; i++) {
            round(FakeFigures.of(Verdict.VALID, 0, 8, 0.8, Map.of()),
                    FakeFigures.of(Verdict.VALID, 0, 16, 0.2, Map.of()));
        }
        assertThat(answer()).noneMatch(line -> line.contains("better")).last()
                .isEqualTo("now against before: median latency of adds 2.00× (2.00 to 2.00), worse");
    }

    @Test
    void aTestWithoutLatenciesCountsAsTheSlowest() {
        TestFigures before = FakeFigures.of(Verdict.VALID, 0, 10, Map.of());
        round(before, FakeFigures.of(Verdict.VALID, 0, 2, Map.of()));
        round(before, FakeFigures.of(Verdict.VALID, 0.9, Double.NaN, Map.of()));
        round(before, FakeFigures.of(Verdict.VALID, 0, 2.1, Map.of()));

        assertThat(FakeFigures.report(grid(), tests).figures(Path.of("none")).replaceAll(" {2,}", " | "))
                .contains("now | 1,000 | 1,000 | 2.1 | 2.1 | 2 – ∞ | valid, no latencies in 1 of 3",
                        "counts as the slowest");
        assertThat(answer()).noneMatch(line -> line.contains("better")).last().asString()
                .endsWith("no verdict, because now failed more often, or fell behind");
    }

    @ParameterizedTest
    @CsvSource({"2, 20, 'before failed more often, or fell behind'", "20, 2, better"})
    void aReferenceGainsNothingFromATestWithoutLatencies(double before, double now, String verdict) {
        for (int i = 0; i < 2; i++) {
            round(FakeFigures.of(Verdict.VALID, 0, before, Map.of()), FakeFigures.of(Verdict.VALID, 0, now, Map.of()));
        }
        round(FakeFigures.of(Verdict.VALID, 0.9, Double.NaN, Map.of()),
                FakeFigures.of(Verdict.VALID, 0, now, Map.of()));

        assertThat(answer()).last().asString().endsWith(verdict);
    }

    /** Under the same faults, both sides lose some of their 1,000 operations. */
    @ParameterizedTest
    @CsvSource({
        "0, 200, 1, 'now failed more often, or fell behind'",
        "0, 200, 20, worse",
        "200, 0, 20, 'before failed more often, or fell behind'",
        "200, 0, 1, better",
        "50, 52, 1, better"})
    void noVerdictFavoursTheSideThatFailsMore(int failedBefore, int failedNow, double latencyNow, String verdict) {
        round(FakeFigures.failing(failedBefore, 5), FakeFigures.failing(failedNow, latencyNow));
        round(FakeFigures.failing(failedBefore, 5), FakeFigures.failing(failedNow, latencyNow));

        assertThat(answer()).last().asString().contains("median latency of adds").endsWith(verdict);
    }

    /** A bisect has to go on, because the true reference is even slower. */
    @Test
    void aVariantIsNotSlowerThanAnEqualReferenceThatFailsMore() {
        round(FakeFigures.failing(200, 5), FakeFigures.failing(0, 5));
        round(FakeFigures.failing(200, 5), FakeFigures.failing(0, 5));

        assertThat(FakeFigures.report(grid(), tests).answers().findings().outcome())
                .isEqualTo(OverallVerdict.NOT_SLOWER);
    }

    @Test
    void moreRoundsAreNoAdviceForAVariantThatIsNotValid() {
        round(FakeFigures.of(Verdict.VALID, 0, 1, Map.of()), FakeFigures.of(Verdict.INVALID, 0, 1, Map.of()));

        assertThat(answer()).last().asString().endsWith("no verdict, because a test of now is not valid");
    }

    /** At a low rate, no add may be due after the warm-up. */
    @Test
    void aTestWithoutAddsIsNotSlow() {
        RateStep step = new RateStep(1, List.of(FakeFigures.of(Verdict.VALID, 0, 2, Map.of()),
                FakeFigures.of(Verdict.VALID, 0, Double.NaN, Map.of())));

        assertThat(step.median(SweepFigure.ADD_P50)).isEqualTo(2);
    }

    @Test
    void comparesCoresOnlyAtTheSameRate() {
        Map<String, Double> cpu = Map.of("cores-per-node", 0.2);
        round(FakeFigures.of(Verdict.VALID, 0, 1, cpu), FakeFigures.of(Verdict.VALID, 0, 1, cpu));
        assertThat(answer()).anyMatch(line -> line.contains("cores per node"));

        tests.clear();
        round(FakeFigures.of(Verdict.VALID, 0, 1, cpu), FakeFigures.of(Verdict.VALID, 0.5, 1, cpu));
        assertThat(answer()).noneMatch(line -> line.contains("cores per node"));
    }

    @Test
    void answersForColdAndWarmNodes() {
        round(cpu(100, 1), cpu(80, 1.5));
        round(cpu(100, 1), cpu(80, 1.5));
        assertThat(answer()).endsWith("now against before: CPU per operation while cold 0.80× (0.80 to 0.80), better",
                "now against before: CPU per operation once warm 1.50× (1.50 to 1.50), worse");
    }

    private void roundWithLatency(double latency) {
        Map<String, Double> cpu = Map.of("us-per-op", 100.0);
        round(FakeFigures.of(Verdict.VALID, 0, 1, cpu), FakeFigures.of(Verdict.VALID, 0, latency, cpu));
    }

    @Test
    void theLastLinesNameEachQuantityThatDiffers() {
        roundWithLatency(2);
        roundWithLatency(2);
        assertThat(answer()).endsWith("now against before: median latency of adds 2.00× (2.00 to 2.00), worse",
                "now against before: 99th percentile latency of adds 2.00× (2.00 to 2.00), worse",
                "now against before: CPU per operation 1.00× (1.00 to 1.00), equal");
    }

    /** Alone, this difference has a p of 0.03. The table has five verdicts. */
    @Test
    void holmsCorrectionCountsEveryVerdictOfTheTable() {
        DoubleStream.of(1.1, 1.3, 1.5, 1.4).forEach(this::roundWithLatency);
        assertThat(answer()).anyMatch(line -> line.contains("of adds | 1.32× (1.06 to 1.63), can't tell"))
                .anyMatch(line -> line.endsWith("of comparisons: At 1,000/s add p50, At 1,000/s add p99."));
    }

    /** The same ratios as above. Otherwise the latencies could change the status of {@code --bisect}. */
    @Test
    void theDecisiveFigureIsNotCorrectedForTheOthers() {
        DoubleStream.of(110, 130, 150, 140).forEach(warm -> round(cpu(100, 100), cpu(100, warm)));
        assertThat(answer()).last().asString().endsWith("1.32× (1.06 to 1.63), worse");
    }

    @Test
    void warnsIfNoNodeGotWarm() {
        round(cpu(100, Double.NaN), cpu(80, Double.NaN));
        round(cpu(100, Double.NaN), cpu(80, Double.NaN));
        assertThat(answer()).anyMatch(line -> line.startsWith("No node got warm")).last().asString()
                .contains("over the whole test");
    }

    @Test
    void comparesEachSeriesWithOneThatDiffersInOneThing() {
        List<Series> all = CommandLine.populateCommand(new SeriesFlags(), "--bin", "/bin/sh", "--node-count", "1,3",
                "--rev", "old", "--java-opts", "int=-Xint").series(List.of());
        assertThat(all.stream().skip(1).map(one -> one.label(all) + " / " + one.reference(all).label(all)))
                .containsExactly("now, 1 node / old, 1 node", "int, 1 node / now, 1 node", "old, 3 nodes / old, 1 node",
                        "now, 3 nodes / old, 3 nodes", "int, 3 nodes / now, 3 nodes");
    }

    @Test
    void oneRoundHasNoInterval() {
        round(1, 0);
        assertThat(answer()).element(1).asString().contains("1.20× (no interval)");
        assertThat(answer()).last()
                .isEqualTo("Can't tell from one round whether the variants differ: add --resume, and --repeat 6 or "
                        + "--budget 5m.");
    }

    @Test
    void allComparisonsOfOneRoundShareASentence() {
        Grid grid = new Grid(SERIES, List.of(100.0, 200.0, 400.0), 1, Double.NaN, List.of(), null);
        grid.points().forEach(point -> tests.put(point, cpu(100, 1)));
        assertThat(FakeFigures.report(grid, tests).answers().sentences()).hasSize(1);
    }

    @Test
    void manyComparisonsOfEqualSeriesShowNoDifference() {
        List<Double> rates = IntStream.rangeClosed(1, 100).mapToObj(step -> 100.0 * step).toList();
        Grid grid = new Grid(SERIES, rates, 6, Double.NaN, List.of(), null);
        Random noise = new Random(1);
        grid.points().forEach(point -> tests.put(point,
                FakeFigures.of(Verdict.VALID, 0, 1, Map.of("us-per-op", 100 * Math.exp(0.2 * noise.nextGaussian())))));
        SweepReport report = FakeFigures.report(grid, tests);
        assertThat(report.comparisons()).as("each judged alone")
                .anyMatch(comparison -> comparison.cpu().verdict() != RatioVerdict.UNDECIDED);
        assertThat(report.answers().sentences()).hasSameSizeAs(rates).allMatch(line -> line.endsWith("can't tell"));
    }
}
