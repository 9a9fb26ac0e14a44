package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.lab.experiment.Variant;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.ReportLedger;
import gcounter.maelstrom.check.Verdict;
import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SweepDirectoryTest {
    private static final Series ONE = new Series(Path.of("/bin/one"), "one", List.of("--ack", "local"), "", 1, 0, "4n",
            Variant.NONE);
    private static final Series TWO = new Series(Path.of("/bin/two"), "two", List.of(), "quick", 3, 10, "4n",
            Variant.NONE);

    @TempDir
    private Path directory;

    private SweepDirectory store;

    @BeforeEach
    void open() {
        store = new SweepDirectory(directory.resolve("s"));
    }

    private static Grid grid(double... rates) {
        return new Grid(List.of(ONE, TWO), DoubleStream.of(rates).boxed().toList(), 2, Double.NaN,
                List.of("--time-limit", "3"), null);
    }

    /** What a test leaves in its directory. */
    private TestFigures finish(Point point, String valid, double achieved, double p99) throws Exception {
        return finish(point, valid, achieved, p99, 9);
    }

    private TestFigures finish(Point point, String valid, double achieved, double p99, int answers) throws Exception {
        Path test = Files.createDirectories(store.begin(point).resolve("store/latest"));
        Files.writeString(test.resolve("history.jsonl"), "much");
        Files.writeString(test.resolve("results.json"), """
                {"valid?": %s, "rate": {"asked": %s, "achieved": %s, "missing": %s, "limit": %s},
                 "latency": {"all": {"count": %s, "p50": 1.5, "p95": 2, "p99": %s, "p99.9": 8, "max": 9},
                             "add": {"count": %6$s, "p50": 2.5, "p99": 7}},
                 "stats": {"ok-count": 7, "fail-count": 1, "info-count": 2},
                 "net": {"servers": {"msgs-per-op": 0.5}},
                 "test": {"warm-up": 4, "time-limit": 10}%s}
                """.formatted(valid, point.rate(), achieved, 1 - achieved / point.rate(),
                achieved < point.rate() ? "\"node\"" : "null", answers, p99,
                answers == 0 ? "" : ", \"node-cpu\": {\"us-per-op\": " + 100 * point.repetition() + "}"));
        return store.end(point);
    }

    private Map<Point, TestFigures> finished(Grid grid) throws Exception {
        return new EarlierTests(grid, store).findAll();
    }

    @Test
    void findsRoundsThatABudgetAdded() throws Exception {
        Point added = grid(1000).point(ONE, 1000, 2);
        finish(added, "true", 1000, 4);
        assertThat(finished(grid(1000))).containsOnlyKeys(added);
    }

    @Test
    void refusesAllTestsIfOneHadOtherConditions() throws Exception {
        Grid grid = grid(1000);
        finish(grid.points().get(0), "true", 1000, 4);
        finish(grid.points().get(1), "true", 1000, 4);
        Path results = store.directory().resolve(grid.points().get(1).id()).resolve("results.json");
        Files.writeString(results, "{\"conditions\": {\"jdk\": \"old\"}," + Files.readString(results).substring(1));
        assertThatThrownBy(() -> finished(grid)).isInstanceOf(ExperimentException.class)
                .hasMessageContainingAll("Different jdk: ", "without --resume");
        assertThat(results).exists();
    }

    @Test
    void aPointIsTheCommandLineOfATest() {
        Point point = grid(0.5, 2000).points().get(2);
        assertThat(point.arguments(List.of("--time-limit", "3"))).containsExactly("test", "--bin", "/bin/one",
                "--node-count", "1", "--latency", "0", "--concurrency", "4n", "--rate", "2000", "--time-limit", "3",
                "--", "--ack", "local");
        assertThat(point.id()).isEqualTo("003-one-1-node-0-ms-latency-2000-1");
        assertThat(grid(0.5).points()).extracting(Point::label).containsExactly("one, 1 node, 0 ms latency",
                "two, quick, 3 nodes, 10 ms latency", "one, 1 node, 0 ms latency",
                "two, quick, 3 nodes, 10 ms latency");
        assertThat(grid(0.5).points()).extracting(Point::repetition).containsExactly(1, 1, 2, 2);
    }

    @Test
    void holdsItsGridWithAnyNumberOfRounds() throws Exception {
        Grid grid = grid(1, 2);
        assertThat(store.holds(grid)).isFalse();
        store.store(grid, Duration.ofMinutes(5));
        assertThat(store.holds(grid)).isTrue();
        assertThat(store.holds(new Grid(grid.series(), grid.rates(), 12, Double.NaN, grid.flags(), null))).isTrue();
        assertThat(store.holds(grid(1, 3))).isFalse();
    }

    @Test
    void holdsAGridThatWasStoredWithItsPassword() throws Exception {
        store.store(new Grid(List.of(ONE), List.of(1.0), 1, Double.NaN, List.of("--password", "abc"), null), null);

        assertThat(store.holds(new Grid(List.of(ONE), List.of(1.0), 1, Double.NaN, List.of("--password", "***"), null)))
                .isTrue();
    }

    @Test
    void clearsOnlyWhatItsRecordsList() throws Exception {
        Grid grid = grid(1);
        Point first = grid.points().get(0);
        Point second = grid.points().get(1);
        store.store(grid, null);
        for (Point point : List.of(first, second)) {
            try (Closeable _ = store.watch(point)) {
                finish(point, "true", 1, 4);
                if (point.equals(first)) {
                    Files.createFile(store.test(first).resolve("during.md"));
                }
            }
        }
        store.replaceReports(Map.of(store.directory().resolve("report.md"), "1.20×"));
        store.replaceReports(Map.of(store.directory().resolve("report.md"), "1.30×"));
        List<String> users = List.of("2027-01-06", "009-one-1-node-0-ms-latency-1-1", "flame-graphs",
                first.id() + "/store/latest");
        List<Path> kept = new ArrayList<>(List.of(store.test(first).resolve("during.md")));
        for (String name : users) {
            kept.add(Files.createFile(Files.createDirectories(store.directory().resolve(name)).resolve("notes.md")));
        }

        store.clear();

        try (Stream<Path> files = Files.walk(store.directory())) {
            assertThat(files.filter(Files::isRegularFile).filter(file -> !file.endsWith(OwnEntries.FILE)))
                    .containsExactlyInAnyOrderElementsOf(kept);
        }
        assertThat(store.test(second)).doesNotExist();
    }

    @Test
    void clearsNoSweepThatListsNothing() throws Exception {
        Grid grid = grid(1);
        finish(grid.points().get(0), "true", 1, 4);

        assertThatThrownBy(store::clear).hasMessageContaining("remove it yourself");

        assertThat(finished(grid)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "'\"unknown\"', true"})
    void keepsTheHistoryOfATestThatIsNotValid(String valid, boolean isKept) throws Exception {
        Point point = grid(1).points().getFirst();
        finish(point, valid, 1, 4);

        assertThat(Files.exists(store.latest(point).resolve("history.jsonl"))).isEqualTo(isKept);
    }

    @Test
    void aDamagedLineOfTheLedgerHarmsNoOther() throws Exception {
        Path report = store.directory().resolve("report.md");
        store.store(grid(1), null);
        Files.write(store.directory().resolve(ReportLedger.FILE), new byte[] {(byte) 0xff, '\n'});
        store.replaceReports(Map.of(report, "first"));
        store.replaceReports(Map.of(report, "second"));

        assertThat(report).hasContent("second");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 12, 40})
    void anUnfinishedLastLineOfTheLedgerHarmsNoLaterOne(int lostCharacters) throws Exception {
        Path report = store.directory().resolve("report.md");
        Path ledger = store.directory().resolve(ReportLedger.FILE);
        store.store(grid(1), null);
        new ReportLedger(store.directory()).enter(Map.of(report, "never written"));
        String entries = Files.readString(ledger);
        Files.writeString(ledger, entries.substring(0, entries.length() - lostCharacters));
        store.replaceReports(Map.of(report, "first"));
        store.replaceReports(Map.of(report, "second"));

        assertThat(report).hasContent("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep.json", "sweep.csv", "table.txt", "report.md", "report.html"})
    void keepsEveryEditOfAReport(String name) throws Exception {
        Path report = store.directory().resolve(name);
        store.store(grid(1), null);
        store.replaceReports(Map.of(report, "1.20×"));
        Files.writeString(report, "Mine");

        assertThatThrownBy(() -> store.replaceReports(Map.of(report, "1.30×"))).hasMessageContaining(name);
        assertThatThrownBy(store::clear).hasMessageContaining(name);

        assertThat(report).hasContent("Mine");
        assertThat(store.holds(grid(1))).isTrue();
    }

    @Test
    void theCsvKeepsTextAsText() throws Exception {
        Series odd = new Series(Path.of("/bin/one"), "@a", List.of("=1+1", "\"b\""), "", 1, 0, "2000",
                new Variant("", "0123", "", "c\rd"));
        Grid grid = new Grid(List.of(odd), List.of(0.0000001), 1, Double.NaN, List.of(), null);
        finish(grid.points().get(0), "true", 1, 4);

        assertThat(FakeFigures.report(grid, finished(grid)).csv())
                .contains("\n'@a,/bin/one,\"'=1+1 \"\"b\"\"\",1,0,2000,'0123,\"c\rd\",1,0.0000001,1.0,-9999999.0,");
    }

    @Test
    void remembersOnlyFinishedTests() throws Exception {
        Grid grid = grid(1000, 2000);
        store.store(grid, null);
        TestFigures figures = finish(grid.points().get(0), "true", 1000, 4);
        store.begin(grid.points().get(1));
        assertThat(finished(grid)).containsExactly(Map.entry(grid.points().get(0), figures));
        assertThat(figures.valid()).isEqualTo(Verdict.VALID);
        assertThat(figures.limit()).isEmpty();
        assertThat(figures.get(SweepFigure.P99)).isEqualTo(4);
        assertThat(directory.resolve("s/001-one-1-node-0-ms-latency-1000-1/store/latest/history.jsonl"))
                .doesNotExist();
    }

    @Test
    void namesADamagedResultsFile() throws Exception {
        Grid grid = grid(1000);
        store.store(grid, null);
        finish(grid.points().get(0), "true", 1000, 4);
        Path results = directory.resolve("s/001-one-1-node-0-ms-latency-1000-1/results.json");
        Files.writeString(results, "{\n\"rate\": {");
        assertThatThrownBy(() -> finished(grid)).isInstanceOf(ExperimentException.class)
                .hasMessage("'" + results + "' ends early or is not JSON, as its line 2 shows: remove it to go on.");
    }

    @Test
    void curvesAreMediansWithTheirKnees() throws Exception {
        Grid grid = grid(1000, 2000);
        store.store(grid, null);
        double[] latencies = {2, 3, 40, 300, 4, 5, 20, 500};
        for (Point point : grid.points()) {
            boolean tooMuch = point.series().equals(TWO) && point.rate() == 2000;
            finish(point, "true", tooMuch ? 1500 : point.rate(), latencies[point.place()]);
        }
        SweepReport report = FakeFigures.report(grid, finished(grid));
        assertThat(report.valid()).isEqualTo(Verdict.VALID);
        assertThat(report.table().main().text().replaceAll(" {2,}", " | ").replace("6 failed or timed out", "…"))
                .isEqualTo("""
            variant | asked/s | achieved/s | add p50 ms | add p99 ms | add p99 range | limit | verdict | remark
            one, 1 node, 0 ms latency | 1,000 | 1,000 | 2.5 | 7 | 7 – 7 | valid, …
            one, 1 node, 0 ms latency | 2,000 | 2,000 | 2.5 | 7 | 7 – 7 | valid, … | knee or more
            two, quick, 3 nodes, 10 ms latency | 1,000 | 1,000 | 2.5 | 7 | 7 – 7 | valid, … | knee
            two, quick, 3 nodes, 10 ms latency | 2,000 | 1,500 | 2.5 | 7 | 7 – 7 | node | valid, …
            """);
        assertThat(report.table().details().text().replaceAll(" {2,}", " | ")).isEqualTo("""
            variant | asked/s | all p50 ms | all p99 ms | node CPU µs/op | messages/op
            one, 1 node, 0 ms latency | 1,000 | 1.5 | 3 | 150 | 0.5
            one, 1 node, 0 ms latency | 2,000 | 1.5 | 30 | 150 | 0.5
            two, quick, 3 nodes, 10 ms latency | 1,000 | 1.5 | 4 | 150 | 0.5
            two, quick, 3 nodes, 10 ms latency | 2,000 | 1.5 | 400 | 150 | 0.5
            """);
        assertThat(report.csv().lines()).hasSize(9).element(1).isEqualTo(
                "\"one, 1 node, 0 ms latency\",/bin/one,'--ack local,1,0,4n,1,1000,1000.0,0.0,,1.5,2.0,2.0,8.0,9.0,"
                + "7,1,2,0.5,100.0,true,,,2.5,7.0");
        report.write(directory.resolve("s"), "maelstrom sweep");
        assertThat(new ObjectMapper().readTree(directory.resolve("s/sweep.json").toFile())
                .findValuesAsString("knee-is-lower-bound")).containsExactly("true", "false");
        assertThat(Files.readString(directory.resolve("s/report.html"))).contains("maelstrom sweep", "2,000");
    }

    @Test
    void aTestWithoutLatenciesIsSaidToBeOne() throws Exception {
        Grid grid = new Grid(List.of(ONE), List.of(1000.0, 2000.0), 1, Double.NaN, List.of(), null);
        store.store(grid, null);
        finish(grid.points().get(0), "true", 1000, 4);
        finish(grid.points().get(1), "\"unknown\"", 2000, 0, 0);
        SweepReport report = FakeFigures.report(grid, finished(grid));
        assertThat(report.table().main().text().lines().toList().get(2)).startsWith("one ").contains("–")
                .endsWith("no verdict, 3 failed or timed out, no latencies");
        assertThat(report.csv().lines().toList().get(0))
                .endsWith(",valid,remark,achieved-after-warm-up,add-p50,add-p99");
        assertThat(report.csv().lines().toList().get(2)).contains(",,,,,").endsWith(",0.5,,unknown,no latencies,,,");
        report.write(directory.resolve("s"), "maelstrom sweep");
        assertThat(Files.readString(directory.resolve("s/report.html"))).contains("no latencies: one at 2,000/s");
        JsonNode step = new ObjectMapper().readTree(directory.resolve("s/sweep.json").toFile())
                .at("/curves/0/steps/1");
        assertThat(step.path("p99").isNull()).isTrue();
        assertThat(step.path("node-cpu-us-per-op").isNull()).isTrue();
    }

    @Test
    void eachReportSaysThatASweepHasEndedEarly() throws Exception {
        Grid grid = grid(1000, 2000);
        finish(grid.points().get(0), "true", 1000, 4);

        new SweepReport(grid, finished(grid), List.of(), List.of(), true)
                .write(store.directory(), "maelstrom sweep");

        assertThat(List.of("report.html", "report.md", "table.txt")).allSatisfy(file ->
                assertThat(store.directory().resolve(file)).content().contains("A partial report", "1 of 8 tests"));
        assertThat(store.directory().resolve("sweep.json")).content().contains("\"partial\" : true");
    }

    @Test
    void theWorstVerdictOfTheRepetitionsCounts() throws Exception {
        Grid grid = new Grid(List.of(ONE), List.of(1000.0), 3, Double.NaN, List.of(), null);
        store.store(grid, null);
        finish(grid.points().get(0), "true", 1000, 1);
        finish(grid.points().get(1), "\"unknown\"", 1000, 1);
        SweepReport report = FakeFigures.report(grid, finished(grid));
        assertThat(report.valid()).isEqualTo(Verdict.UNKNOWN);
        report.write(directory.resolve("s"), "maelstrom sweep");
        assertThat(directory.resolve("s/table.txt")).content().contains("no verdict");
        assertThat(directory.resolve("s/report.html")).content().contains("no verdict");
        assertThat(directory.resolve("s/sweep.json")).content().contains("\"valid\" : \"unknown\"");
        finish(grid.points().get(2), "false", 1000, 1);
        report = FakeFigures.report(grid, finished(grid));
        assertThat(report.valid()).isEqualTo(Verdict.INVALID);
        assertThat(report.table().main().text()).contains("not valid");
    }
}
