package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.RatioVerdict;
import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TwoRunsTest {
    private static final Criteria THRESHOLD = Sample.FIVE_PERCENT;

    @TempDir
    private Path directory;

    private ComparedResults compare(Sample before, Sample now) throws Exception {
        return ComparedResults.of(before.results(directory.resolve("old.json")),
                now.results(directory.resolve("new.json")), THRESHOLD);
    }

    private static String text(ComparedResults compared) {
        return new BenchReport(compared, List.of(), false).answer();
    }

    @Test
    @Thorough
    void beginsWithWhatDecidesTheStatusAndFoldsTheRest() throws Exception {
        List<Score> before = new ArrayList<>(rates("Clear", 100, 101, 102).scores());
        List<Score> now = new ArrayList<>(rates("Clear", 200, 202, 204).scores());
        for (int i = 0; i < 26; i++) {
            before.addAll(rates("Noisy" + i, 50, 100).scores());
            now.addAll(rates("Noisy" + i, 40, 90).scores());
        }
        ComparedResults compared = ComparedResults.of(new Results(before, null), new Results(now, null), THRESHOLD);
        BenchReport report = new BenchReport(compared, List.of(), false);
        report.writeComparison(directory);

        assertThat(report.answer()).containsSubsequence("Noisy0", "2.00× (", "Left out: 7 can't tell")
                .doesNotContain("Noisy25");
        assertThat(directory.resolve("comparison.html")).content()
                .containsSubsequence("<svg", "2.00× (", "<summary>Other benchmarks: 7", "Noisy25");
    }

    @Test
    void findsWhatGotSlower() throws Exception {
        ComparedResults compared = compare(
                new Sample(1, 0.02).addPath("lock", 1, 40).addPath("lock", 4, 40).cold("counter", 80),
                new Sample(2, 0.02).addPath("lock", 1, 30).addPath("lock", 4, 40).cold("counter", 60));
        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.SLOWER);
        assertThat(text(compared)).containsSubsequence("handlers1", "ColdBenchmark", "handlers4")
                .contains("1 slower, 1 faster, 1 not slower by more than 5 %, 0 can't tell.");
    }

    @Test
    void aRateThatFallsAndATimeThatGrowsAreSlower() throws Exception {
        ComparedResults compared = compare(
                new Sample(1, 0.01).addPath("lock", 1, 40).cold("counter", 80).oneAdd("counter", 10, 11, 12),
                new Sample(2, 0.01).addPath("lock", 1, 20).cold("counter", 160).oneAdd("counter", 20, 22, 24));
        assertThat(compared.findings().only(Finding::counts).all()).hasSize(4)
                .allMatch(finding -> finding.verdict() == RatioVerdict.SLOWER)
                .allMatch(finding -> Math.abs(finding.gain().inverse().value() - 2) < 0.1);
    }

    @Test
    void theCpuTimeDecidesABenchmarkOfCosts() throws Exception {
        ComparedResults compared = compare(
                new Sample(1, 0.01).cold("counter", 50), new Sample(2, 0.01).cold("counter", 100));
        assertThat(compared.findings().all()).hasSize(1);
        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.SLOWER);
        assertThat(text(compared)).contains("ColdBenchmark.requests node=counter").contains(" µs/op");
    }

    @Test
    void noiseIsNoSlowdown() throws Exception {
        int alarms = 0;
        for (int seed = 0; seed < 40; seed += 2) {
            Sample before = new Sample(seed, 0.2);
            Sample now = new Sample(seed + 1, 0.2);
            for (int handlers = 1; handlers <= 30; handlers++) {
                before.addPath("lock", handlers, 40);
                now.addPath("lock", handlers, 40);
            }
            alarms += compare(before, now).findings().outcome() == OverallVerdict.SLOWER ? 1 : 0;
        }
        assertThat(alarms).as("of 20 pairs of equal runs").isLessThanOrEqualTo(1);
    }

    @Test
    void aCertainButSmallSlowdownPasses() throws Exception {
        ComparedResults compared = compare(
                new Sample(1, 0.001).cold("counter", 100), new Sample(2, 0.001).cold("counter", 103));
        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.NOT_SLOWER);
    }

    @Test
    void twoNoisyForksDoNotHideACollapse() throws Exception {
        Results before = rates("a", 170_000, 200_000);
        ComparedResults compared = ComparedResults.of(before, rates("a", 5_000, 16_000), THRESHOLD);
        assertThat(compared.findings().all()).extracting(Finding::verdict)
                .containsExactly(RatioVerdict.UNDECIDED);
        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.UNDECIDED);
        assertThat(text(compared)).contains("can't tell").contains("at least five forks");
        assertThat(ComparedResults.of(before, rates("a", 10_000, 11_000), THRESHOLD).findings().outcome())
                .isEqualTo(OverallVerdict.SLOWER);
    }

    @Test
    void equalRunsAreNotSlowerOnlyWhenTheNoiseAllowsToSaySo() throws Exception {
        assertThat(compare(new Sample(1, 0.01).cold("counter", 100), new Sample(2, 0.01).cold("counter", 100))
                .findings().outcome()).isEqualTo(OverallVerdict.NOT_SLOWER);
        assertThat(compare(new Sample(1, 0.2).cold("counter", 100), new Sample(2, 0.2).cold("counter", 100))
                .findings().outcome()).isEqualTo(OverallVerdict.UNDECIDED);
    }

    private static Results rates(String name, double... forks) {
        ResultKey key = new ResultKey("gcounter.bench." + name + ".run", "thrpt", 1, Map.of());
        Figure rate = new Figure("ops/s", new ForkValues(forks).withoutRounds());
        return new Results(List.of(new Score(key, Conditions.NONE, Map.of(Description.SCORE, rate))), null);
    }

    @Test
    void namesBenchmarksThatOneRunLacks() throws Exception {
        ComparedResults compared = compare(
                new Sample(1, 0.1).cold("counter", 100), new Sample(2, 0.1).cold("mutex", 103));
        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.UNDECIDED);
        assertThat(text(compared))
                .contains("Missing for new: ColdBenchmark.requests node=counter requests=9000.")
                .contains("Only in the new run: ColdBenchmark.requests node=mutex requests=9000.")
                .contains("No record of the machine").endsWith("The sides have no benchmark in common: can't tell.");
    }

    @Test
    void remarksOnTheBenchmarksThatAlternatedInOnlyOneRun() throws Exception {
        Sample both = new Sample(1, 0.01).addPath("lock", 1, 40).addPath("lock", 2, 40);
        Sample.environment(0).write(directory.resolve("old.environment.json"));
        Sample.environment(0).withAlternating(List.of("AddPathBenchmark.handlers1", "ParserBenchmark.parse"))
                .write(directory.resolve("new.environment.json"));

        ComparedResults compared = compare(both, both);

        assertThat(compared.findings().outcome()).isEqualTo(OverallVerdict.NOT_SLOWER);
        assertThat(text(compared)).contains("Only in the new run did the forks of AddPathBenchmark.handlers1 alternate")
                .doesNotContain("Only in the old run");

        Files.copy(directory.resolve("new.environment.json"), directory.resolve("old.environment.json"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(text(compare(both, both))).doesNotContain("alternate");
    }

    @Test
    void comparesPinnedThreadsWithOthersAndRemarksOnIt() throws Exception {
        Path old = directory.resolve("old.json");
        Results before = new Sample(1, 0.01).addPath("lock", 1, 40).results(old);
        String pinned = Files.readString(old)
                .replace("\"jvm\":", "\"pinning\":\"handler and flusher apart\",\"jvm\":");
        Results now = Results.read(Files.writeString(directory.resolve("new.json"), pinned));
        BenchReport report = new BenchReport(ComparedResults.of(before, now, THRESHOLD), List.of(), false);
        report.writeComparison(directory);

        assertThat(report.findings().outcome()).isEqualTo(OverallVerdict.NOT_SLOWER);
        assertThat(report.answer()).contains("Different pinning: unknown for old, handler and flusher apart for new.");
        assertThat(directory.resolve("comparison.md")).content()
                .contains("In AddPathBenchmark.handlers1 of the new run, the handler was pinned");
    }

    @Test
    void showsUnderWhichConditionsTheRunsDiffered() throws Exception {
        Files.writeString(directory.resolve("old.environment.json"), "{\"date\": \"2026-01-01\"}");
        Sample.environment(0).write(directory.resolve("new.environment.json"));
        assertThat(text(compare(new Sample(1, 0.1).cold("counter", 100), new Sample(2, 0.1).cold("counter", 100))))
                .contains("Different machine: an unknown machine for old, 2 processors, Linux 6, Java 17 for new.")
                .contains("Different commit: unknown for old, abc1234 for new.");
    }
}
