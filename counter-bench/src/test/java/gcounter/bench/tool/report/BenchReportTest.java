package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.JmhJson;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import gcounter.lab.run.Environment;
import gcounter.lab.stats.ForkValues;
import gcounter.testkit.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BenchReportTest {
    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("results.json");
    }

    private String report(Sample sample) throws Exception {
        BenchReport.write(sample.results(file()), Criteria.USUAL, directory);
        return Files.readString(directory.resolve("report.txt"));
    }

    @Test
    void saysWhoIsAhead() throws Exception {
        String text = report(new Sample(1, 0.01).addPath("node", 1, 40).addPath("lock", 1, 20)
                .addPath("node", 4, 40).addPath("lock", 4, 80)
                .addPath("node", 16, 30).addPath("lock", 16, 30));
        assertThat(text).containsPattern("1 handler, node against lock: speed (1.9|2.0)\\d× .*, node is better")
                .containsPattern("4 handlers, node against lock: speed 0\\.(49|50|51)× .*, node is worse")
                .contains("$ counter-bench/bench run AddPathBenchmark -p path=node,lock -p burst=1\n");
    }

    @Test
    void comparesWhateverWasMeasured() throws Exception {
        assertThat(report(new Sample(1, 0).addPath("node", 4, 40).addPath("mine", 4, 4)))
                .contains("node against mine: speed 10×").doesNotContain("nothing to");
        assertThat(report(new Sample(1, 0).addPath("lock", 4, 8).addPath("mine", 4, 4)))
                .contains("lock against mine: speed 2.00×").doesNotContain("nothing to");
        assertThat(report(new Sample(1, 0).addPath("node", 4, 40))).contains("nothing to compare node with");
    }

    @Test
    void theOverviewNamesEachBaseline() throws Exception {
        report(new Sample(1, 0).cold("counter", 60).cold("mutex", 60).cold("locked", 90).cold("commit", 20));
        assertThat(directory.resolve("plots/overview.svg")).content().containsSubsequence("mutex-node", ", equal<",
                "a lock in its add path", "0.67× (0.67 to 0.67), better",
                "the least that keeps the promise", "3.00× (3.00 to 3.00), against a bound");
    }

    @ParameterizedTest
    @ValueSource(doubles = {10, 1000})
    void theOrderOfTopicsDoesNotDependOnWhoWins(double ours) throws Exception {
        report(new Sample(1, 0).addPath("node", 4, ours).addPath("lock", 4, 40).cold("floor", 5).cold("locked", 90)
                .cold("cas_per_add", 200).cold("mutex", 60).cold("counter", ours));

        for (String name : List.of("report.txt", "report.md", "report.html")) {
            assertThat(directory.resolve(name)).content()
                    .containsSubsequence("a mutex", "the usual", "each idea", "hand-over", "nodes that do");
        }
    }

    @Test
    void opensWithTheMachineAndTheTermsThatItUses() throws Exception {
        Sample.environment(0).write(Environment.beside(file()));

        assertThat(report(new Sample(1, 0).cold("counter", 60).cold("mutex", 60))).startsWith("""
                How fast the counter is

                Measured on 2026-01-01 at commit abc1234: 2 processors, Linux 6, Java 17.

                ## Is it faster than a mutex?
                Cold: a new node's first requests.
                """);
        assertThat(report(new Sample(1, 0).addPath("node", 4, 40).addPath("lock", 4, 40)))
                .contains("Java 17.\n\n## Is the hand-over alone faster?\nHand-over: ");
    }

    @Test
    void thePublishedRunExplainsAllTermsBeforeItsFirstFigure() throws Exception {
        BenchReport.write(Results.read(Repository.path(Readmes.RESULTS)), Criteria.USUAL, directory);

        for (String name : List.of("report.txt", "report.html")) {
            assertThat(directory.resolve(name)).content()
                    .containsSubsequence("Measured on ", "Java ", "Flood: ", "Mixed: ", "Cold: ", "C2: ", "Pinned: ",
                            "Of ");
        }
    }

    @Test
    void theDistanceToABoundIsNoLoss() throws Exception {
        assertThat(report(new Sample(1, 0).cold("counter", 60).cold("floor", 20)))
                .contains("3.00× (3.00 to 3.00), against a bound").doesNotContain("worse");
    }

    @Test
    void repeatsTheUsersCommandWithoutItsDirectory() throws Exception {
        Files.writeString(Environment.beside(file()), """
                {"arguments": ["run", "Node", "--out", "here", "-p", "options=a b,c", "-wi", "1"]}""");
        assertThat(report(new Sample(2, 0.01).variant("a b", 1).variant("c", 2)))
                .contains("$ counter-bench/bench run Node -p 'options=a b,c' -wi 1\n");
    }

    @Test
    void ofTimesLessIsBetter() throws Exception {
        String text = report(new Sample(8, 0.01).cold("counter", 55).cold("mutex", 100).cold("cas_per_add", 250));
        assertThat(text).containsPattern("counter against mutex: CPU time per request 0.5\\d× .*, counter is better");
    }

    @Test
    void saysWhereItCantTell() throws Exception {
        String text = report(new Sample(1, 0.3).addPath("node", 1, 40).addPath("lock", 1, 40)
                .addPath("node", 4, 40).addPath("lock", 4, 40));
        assertThat(text).containsPattern("4 handlers, node against lock: .*, can't tell");
    }

    @Test
    void nothingIsAheadOfSomething() throws Exception {
        String text = report(new Sample(7, 0.01).idle("park", 0).idle("spin", 1));
        assertThat(text).containsPattern("park against spin: idle CPU time 0 cores against [0-9.]+, park is better");
    }

    @Test
    void showsHowFarForksLieApart() throws Exception {
        String text = report(new Sample(1, 0.4).addPath("node", 4, 40).addPath("lock", 4, 40));
        assertThat(text).containsPattern("4 handlers +node .* [0-9.]+ to [0-9.]+ †")
                .containsOnlyOnce(ForkValues.FOOTNOTE);
        assertThat(report(new Sample(1, 0.01).addPath("node", 4, 40))).doesNotContain("†");
    }

    @Test
    void comparesVariantsWithTheFirst() throws Exception {
        String text = report(new Sample(2, 0.01).variant("before", 100_000).variant("now", 120_000));
        assertThat(text).contains("The experiment")
                .containsPattern("\nnow against before: speed 1.(19|20|21)× \\(")
                .doesNotContain("Requests through a whole node");
        assertThat(directory.resolve("plots/experiment.svg")).content().contains("now against before", ", better");
    }

    @Test
    void takesPercentilesFromTheHistograms() throws Exception {
        double[] times = new double[1000];
        Arrays.setAll(times, i -> i + 1);
        Score score = new Sample(3, 0).oneAdd("counter", times).results(file()).scores().get(0);
        // As JMH has them, between two samples where the percentile falls between them.
        assertThat(score.values("p50").mean()).isEqualTo(500.5);
        assertThat(score.values("p50").error()).isZero();
        assertThat(score.values("p99.9").mean()).isBetween(999.0, 1000.0);
        assertThat(score.values(Description.SCORE).mean()).isEqualTo(500.5);
        assertThat(score.has(Score.ALLOCATION)).isFalse();
    }

    @Test
    void writesAPageThatNeedsNothingElse() throws Exception {
        Sample.environment(0).write(Environment.beside(file()));
        report(new Sample(4, 0.02).addPath("node", 1, 40).addPath("lock", 1, 20));
        String page = Files.readString(directory.resolve("report.html"))
                .replace("\"http://www.w3.org/2000/svg\"", "a name that nobody asks for anything");
        assertThat(page).contains("<!DOCTYPE html>").contains("other programs used 0 %").contains("abc1234")
                .contains("&#39;AddPathBenchmark.handlers1$&#39;").doesNotContain("http://", "src=\"plots");
        assertThat(directory.resolve("plots/add-path.svg")).isNotEmptyFile();
    }

    @Test
    void saysThatTheMachineWasBusy() throws Exception {
        Sample.environment(0.2).write(Environment.beside(file()));
        assertThat(report(new Sample(5, 0.02).cold("counter", 80)))
                .contains("A busy machine: 20 % of the machine was used by other programs.");
        Files.delete(Environment.beside(file()));
        assertThat(report(new Sample(5, 0.02).cold("counter", 80))).contains("Nothing is known of the machine");
    }

    /** Each node has one iteration, so a fork with two has served both nodes. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void saysThatNodesInOneForkWerePinned(int iterations, boolean arePinned) throws Exception {
        List<JmhJson> entries = Stream.of("counter", "mutex").map(node -> JmhJson.node(JmhJson.forks(1))
                .param("node", node).field("measurementIterations", iterations)).toList();
        BenchReport.write(Results.read(Files.writeString(file(), entries.toString())), Criteria.USUAL, directory);

        for (String name : List.of("report.txt", "report.md", "report.html")) {
            String text = Files.readString(directory.resolve(name));
            assertThat(text.contains("the nodes were pinned to half")).as(name).isEqualTo(arePinned);
        }
    }

    @Test
    void namesEachWayOfPinningWithItsBenchmarks() throws Exception {
        List<JmhJson> entries = List.of(
                new JmhJson("a.Parser.lines", JmhJson.forks(1)).field("pinning", "each fork on one core"),
                new JmhJson("a.Path.handlers1", JmhJson.forks(1)).field("pinning", "handler and flusher apart"),
                new JmhJson("a.Path.handlers2", JmhJson.forks(1)));
        BenchReport.write(Results.read(Files.writeString(file(), entries.toString())), Criteria.USUAL, directory);

        for (String name : List.of("report.txt", "report.md", "report.html")) {
            assertThat(directory.resolve(name)).content().contains("In Parser.lines, each fork was pinned",
                    "In Path.handlers1, the handler was pinned to the last processor");
        }
    }

    @Test
    void mentionsHolmsCorrectionOnlyForVariants() throws Exception {
        String uncorrected = "Ratios against baselines have no correction";

        assertThat(report(new Sample(1, 0.02).addPath("node", 1, 40).addPath("lock", 1, 30)))
                .contains(uncorrected).doesNotContain("Holm");
        assertThat(report(new Sample(1, 0.02).variant("", 40).variant("--slots 1", 30)))
                .contains("Verdicts on variants have Holm's correction").doesNotContain(uncorrected);
    }

    @Test
    void theOverviewShowsALossInTheTailAlone() throws Exception {
        report(new Sample(1, 0).oneAdd("counter", 10, 10, 10, 10, 90).oneAdd("mutex", 10, 10, 10, 10, 30));
        assertThat(directory.resolve("plots/overview.svg")).content().containsSubsequence("p99", "3.00×", "worse");
    }
}
