package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import gcounter.bench.tool.results.JmhJson;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.report.SummaryRows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The terminal shows what decided the answer, once and briefly. */
class TerminalAnswerTest {
    private static final String ALLOC = "gc.alloc.rate.norm";
    private static final List<String> RIVALS = List.of("striped", "lock", "synchronized", "adder+queue", "disruptor");

    @TempDir
    private Path directory;

    private record Answer(int status, List<String> lines) {}

    private Answer bench(List<String> command, String... flags) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("--out", directory.toString()));
        arguments.addAll(List.of(flags));
        int status = Bench.execute(directory, out, out, arguments.toArray(String[]::new));
        return new Answer(status, output.toString(StandardCharsets.UTF_8).replaceAll(" +", " ").lines().toList());
    }

    private Answer compare(List<JmhJson> old, List<JmhJson> now, String... flags) throws IOException {
        return bench(List.of("compare", file("old.json", old), file("new.json", now)), flags);
    }

    private Answer report(List<JmhJson> entries, String... flags) throws IOException {
        return bench(List.of("report", file("results.json", entries)), flags);
    }

    private String file(String name, List<JmhJson> entries) throws IOException {
        return Files.writeString(directory.resolve(name), entries.toString()).toString();
    }

    private static double[][] eachFork(double... values) {
        return DoubleStream.of(values).mapToObj(value -> new double[] {value}).toArray(double[][]::new);
    }

    private static JmhJson time(String benchmark, double... nanos) {
        return new JmhJson(benchmark, eachFork(nanos)).field("rounds", null);
    }

    @Test
    void aCollapseInOneForkLeadsTheOpenResults() throws IOException {
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Suite.hot", 99, 100, 100, 101, 100)));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Suite.hot", 99, 100, 100, 101, 1000)));
        for (int i = 0; i < 10; i++) {
            old.add(time("a.Suite.m" + i, 92, 96, 100, 104, 108));
            now.add(time("a.Suite.m" + i, 95, 99, 103, 107, 111));
        }
        List<String> lines = compare(old, now).lines();

        assertThat(lines.get(2)).startsWith("Suite.hot time per operation 1.00× (0.99 to ");
        assertThat(lines).contains("Suite.hot: In fork 5, the time per operation of new is 10 times its median.");
        assertThat(lines.get(lines.size() - 2)).startsWith("There is no verdict on Suite.hot,");
    }

    /** Among so many benchmarks, Holm's correction leaves these losses open, and the noisy ones have worse ends. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void clearLossesLeadTheWinsAndTheOtherOpenResults(int losses) throws IOException {
        double[] steady = {99.8, 100, 100.2};
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Suite.win", steady)));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Suite.win", 9.98, 10, 10.02)));
        for (int i = 0; i < 60; i++) {
            old.add(time("a.Suite.noisy" + i, 100, 101, 190));
            now.add(time("a.Suite.noisy" + i, steady));
        }
        for (int i = 0; i < losses; i++) {
            old.add(time("a.Suite.loss" + i, steady));
            now.add(time("a.Suite.loss" + i, 154, 160, 166));
        }
        Answer answer = compare(old, now);
        List<String> rows = answer.lines().stream().filter(line -> line.matches("Suite.\\w+ time .*")).toList();

        assertThat(answer.status()).isEqualTo(OverallVerdict.UNDECIDED.status());
        assertThat(rows.subList(0, losses)).allMatch(row -> row.contains("1.60× (1.46 to 1.75), can't tell"));
        assertThat(rows).hasSize(SummaryRows.ROOM).last().asString().startsWith("Suite.win");
        assertThat(answer.lines()).anyMatch(line -> line.startsWith("There is no verdict on Suite.loss0,"));
        assertThat(directory.resolve("comparison.html")).content().contains("There is no verdict on Suite.loss0,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            160 164 158 161 162 | 161 159 163 160 310 | 2 | 1.18× (no interval), can't tell
            160 160 160 160 160 | 161 161 161 161 310 | 2 | 1.19× (no interval), can't tell
            160 164 158 161 162 | 190 191 189 192 191 | 1 | 1.18× (no interval), worse
            160 164 158 161 162 | 162 159 163 160 161 | 2 | 1.00× (no interval), passes
            0 0 0               | 0 0 72              | 2 | 24 B/op against 0, can't tell
            0 0 0               | 24 24 24            | 1 | 24 B/op against 0, worse
            0 0 0               | 0.3 0.3 0.3         | 2 | 0.3 B/op against 0, passes
            """)
    void oneForkFailsOnlyIfItsIterationsAgree(String old, String now, int status, String result) throws IOException {
        Answer answer = compare(oneFork(old), oneFork(now), "--fail-on", "alloc", "--all");

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.lines()).anyMatch(line -> line.startsWith("B.c allocation " + result));
        assertThat(answer.lines().contains("The iterations of the only fork disagree: B.c allocation."))
                .isEqualTo(result.endsWith("can't tell"));
    }

    private static List<JmhJson> oneFork(String bytes) {
        double[] iterations = Stream.of(bytes.split(" ")).mapToDouble(Double::parseDouble).toArray();
        return List.of(time("a.B.c", 500).secondary(ALLOC, "B/op", new double[][] {iterations}));
    }

    @Test
    void theLastLinesAreAboutWhatDecidedTheStatus() throws IOException {
        JmhJson old = time("a.B.c", 99, 100, 100, 101, 100).secondary(ALLOC, "B/op", eachFork(24, 24, 24, 24, 96));
        JmhJson now = time("a.B.c", 99, 100, 100, 101, 100).secondary(ALLOC, "B/op", eachFork(96, 96, 96, 96, 96));

        assertThat(compare(List.of(old), List.of(now), "--fail-on", "alloc").lines())
                .anyMatch(line -> line.endsWith("Holm's correction for the number of comparisons: B.c allocation."))
                .endsWith("There is no verdict on B.c, new against old: allocation 4.00× (1.25 to 4.00), can't tell.",
                        "0 slower, 0 faster, 1 not slower by more than 5 %, 1 can't tell.");
    }

    @Test
    void manyComparisonsGetAShortTable() throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            entries.add(new JmhJson("a.Map.m" + i, forks(100)).param("impl", "old"));
            entries.add(new JmhJson("a.Map.m" + i, forks(200 + i)).param("impl", "new"));
        }

        assertThat(report(entries, "--by", "impl").lines()).hasSizeLessThan(30)
                .anyMatch(line -> line.startsWith("Map.m59 "))
                .contains("Left out: 40 worse; --all lists them.")
                .endsWith("60 worse, 0 better, 0 equal, 0 can't tell.");
        assertThat(report(entries, "--by", "impl", "--all").lines()).filteredOn(line -> line.startsWith("Map.m"))
                .hasSize(60);
    }

    @Test
    void noWinDisplacesAnOpenLoss() throws IOException {
        List<JmhJson> entries = new ArrayList<>(List.of(time("a.Map.slow", 99, 100, 100, 101, 100).param("impl", "old"),
                time("a.Map.slow", 400, 410, 405, 400, 60).param("impl", "new")));
        for (int i = 0; i < 3; i++) {
            entries.add(time("a.Map.hot" + i, 99, 100, 100, 101, 100).param("impl", "old"));
            entries.add(time("a.Map.hot" + i, 99, 100, 100, 101, 1000).param("impl", "new"));
        }
        for (int i = 0; i < 25; i++) {
            entries.add(time("a.Map.m" + i, 99, 100, 100, 101, 100).param("impl", "old"));
            entries.add(time("a.Map.m" + i, 49, 50, 50, 51, 50).param("impl", "new"));
        }

        assertThat(report(entries, "--by", "impl").lines())
                .filteredOn(line -> line.matches("Map.(slow|hot.) time per operation .* can't tell .*")).hasSize(4);
    }

    @Test
    void noSmallLossDisplacesAnOpenClearOne() throws IOException {
        List<JmhJson> entries = new ArrayList<>(List.of(time("a.Map.slow", 99.8, 100, 100.2).param("impl", "old"),
                time("a.Map.slow", 145, 160, 175).param("impl", "new")));
        for (int i = 0; i < 60; i++) {
            double nanos = i < 25 ? 110 : 100;
            entries.add(time("a.Map.m" + i, 99.9, 100, 100.1).param("impl", "old"));
            entries.add(time("a.Map.m" + i, nanos - 0.1, nanos, nanos + 0.1).param("impl", "new"));
        }

        assertThat(report(entries, "--by", "impl").lines())
                .anyMatch(line -> line.matches("Map.slow time per operation 1.60× .* can't tell .*"))
                .endsWith("25 worse, 0 better, 35 equal, 1 can't tell.");
    }

    /** A spread of 1 leaves the times equal, and one of 10 leaves them open. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void noTimeDisplacesALossInAllocation(int spread) throws IOException {
        double[] nanos = {100 - spread, 100, 100 + spread};
        List<JmhJson> old = new ArrayList<>();
        List<JmhJson> now = new ArrayList<>();
        for (int i = 0; i < SummaryRows.ROOM; i++) {
            double bytes = i < 6 ? 240 : 24;
            old.add(time("a.Map.m" + i, nanos).secondary(ALLOC, "B/op", eachFork(24, 24, 24)));
            now.add(time("a.Map.m" + i, nanos).secondary(ALLOC, "B/op", eachFork(bytes, bytes, bytes)));
        }

        assertThat(compare(old, now).lines()).filteredOn(line -> line.matches("Map.m. allocation 10×.*")).hasSize(6);
    }

    @Test
    void noAllocationDisplacesAWinInTime() throws IOException {
        List<JmhJson> old = new ArrayList<>();
        List<JmhJson> now = new ArrayList<>();
        for (int i = 0; i < 28; i++) {
            double nanos = i < 6 ? 70 : 100;
            old.add(time("a.Map.m" + i, 99, 100, 101).secondary(ALLOC, "B/op", eachFork(32, 32, 32)));
            now.add(time("a.Map.m" + i, nanos - 1, nanos, nanos + 1).secondary(ALLOC, "B/op", eachFork(16, 16, 16)));
        }

        assertThat(compare(old, now).lines()).filteredOn(line -> line.matches("Map.m. time .* better .*")).hasSize(6);
    }

    @Test
    void fewAnswersKeepTheirSentencesAmongManyUnchangedFigures() throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            for (String side : List.of("old", "new")) {
                entries.add(time("a.Map.m" + i, 99, 100, 101).param("impl", side)
                        .secondary(ALLOC, "B/op", eachFork(24, 24, 24)));
            }
        }
        List<String> lines = report(entries, "--by", "impl").lines();

        assertThat(lines).contains("Left out: 11 equal; --all lists them.").filteredOn(line -> line.contains("×"))
                .hasSize(11).allMatch(line -> line.contains("new against old: time per operation"));
    }

    @Test
    void aGateShowsTheLargeGainsThatOnlyPass() throws IOException {
        List<JmhJson> old = new ArrayList<>();
        List<JmhJson> now = new ArrayList<>();
        for (int i = 0; i < 28; i++) {
            old.add(time("a.Map.m" + i, 99, 100, 101));
            now.add(i < 8 ? time("a.Map.m" + i, 6, 11, 20) : time("a.Map.m" + i, 99, 100, 101));
        }

        assertThat(compare(old, now).lines()).contains("Left out: 20 passes; --all lists them.")
                .filteredOn(line -> line.matches("Map.m[0-7] .* passes .*")).hasSize(8);
        assertThat(directory.resolve("comparison.md")).content().contains("The largest change is in Map.m0,");
    }

    /** Holm's correction for the unchanged benchmarks leaves the noisy gains unconfirmed. */
    @Test
    void gainsThatOnlyPassFollowTheWinsWithTheLargestFirst() throws IOException {
        double[] steady = {99, 100, 101};
        List<JmhJson> old = new ArrayList<>(
                List.of(time("a.Map.small", steady), time("a.Map.large", steady), time("a.Map.win", steady)));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Map.small", 42, 50, 60), time("a.Map.large", 6, 11, 20),
                time("a.Map.win", 69, 70, 71)));
        for (int i = 0; i < SummaryRows.ROOM; i++) {
            old.add(time("a.Map.m" + i, steady));
            now.add(time("a.Map.m" + i, steady));
        }

        assertThat(compare(old, now).lines()).filteredOn(line -> line.matches("Map.\\w+ time .*"))
                .map(line -> line.split(" ")[0]).containsExactly("Map.win", "Map.large", "Map.small");
    }

    /** Alone, both gains are significant. Only the interval of the first lies wholly beyond the threshold. */
    @ParameterizedTest
    @CsvSource({"9, 10, 11, 199, 1", "9, 10, 11, 0, 0", "90, 92, 94, 199, 0"})
    void oneRemarkExplainsAClearGainThatOnlyPasses(double low, double middle, double high, int others, int remarks)
            throws IOException {
        double[] steady = {99.9, 100, 100.1};
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Map.tuned", steady)));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Map.tuned", low, middle, high)));
        for (int i = 0; i < others; i++) {
            old.add(time("a.Map.m" + i, steady));
            now.add(time("a.Map.m" + i, steady));
        }
        String remark = "only passes: Map.tuned time per operation. More forks or fewer benchmarks would decide it.";

        assertThat(compare(old, now).lines()).filteredOn(line -> line.contains(remark)).hasSize(remarks);
        for (String report : List.of("comparison.md", "comparison.html")) {
            assertThat(Files.readAllLines(directory.resolve(report))).as(report)
                    .filteredOn(line -> line.contains(remark)).hasSize(remarks);
        }
    }

    @Test
    void aLossThatDoesNotCountIsNamedWithItsFlag() throws IOException {
        JmhJson old = time("a.Map.box", 99, 100, 101).secondary(ALLOC, "B/op", eachFork(16, 16, 16));
        JmhJson now = time("a.Map.box", 99, 100, 101).secondary(ALLOC, "B/op", eachFork(48, 48, 48));

        assertThat(compare(List.of(old), List.of(now)).lines())
                .contains("The allocation got worse, but counts only with --fail-on alloc.");
    }

    @Test
    void aPassingGateNamesAConfirmedLossBeforeALargerGainThatOnlyPasses() throws IOException {
        double[] steady = {99, 100, 101};
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Map.maybe", steady),
                time("a.Map.box", steady).secondary(ALLOC, "B/op", eachFork(16, 16, 16))));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Map.maybe", 6, 11, 20),
                time("a.Map.box", steady).secondary(ALLOC, "B/op", eachFork(48, 48, 48))));
        for (int i = 0; i < SummaryRows.ROOM; i++) {
            old.add(time("a.Map.m" + i, steady));
            now.add(time("a.Map.m" + i, steady));
        }

        assertThat(compare(old, now).lines()).anyMatch(line -> line.matches("Map.maybe .* passes .*"));
        assertThat(directory.resolve("comparison.md")).content().contains("The largest change is in Map.box,");
    }

    @Test
    void noiseDisplacesNoLargeOpenGain() throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 38; i++) {
            double[] nanos = i < 8 ? new double[] {6, 11, 20} : new double[] {90, 100, 110};
            entries.add(time("a.Map.m" + i, 99, 100, 101).param("impl", "old"));
            entries.add(time("a.Map.m" + i, nanos).param("impl", "new"));
        }

        assertThat(report(entries, "--by", "impl").lines())
                .filteredOn(line -> line.matches("Map.m[0-7] .* can't tell .*")).hasSize(8);
    }

    @Test
    void aGateListsAtMostAHundredFailures() throws IOException {
        List<JmhJson> old = new ArrayList<>();
        List<JmhJson> now = new ArrayList<>();
        for (int i = 0; i < 130; i++) {
            old.add(time("a.Map.m" + i, 99, 100, 101));
            now.add(time("a.Map.m" + i, 199 + i, 200 + i, 201 + i));
        }

        assertThat(compare(old, now).lines()).contains("Left out: 30 worse; --all lists them.");
    }

    @Test
    void withOneForkALossLeadsTheLargerWins() throws IOException {
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Suite.loss", 100)));
        List<JmhJson> now = new ArrayList<>(List.of(time("a.Suite.loss", 170)));
        for (int i = 0; i < 5; i++) {
            old.add(time("a.Suite.m" + i, 100));
            now.add(time("a.Suite.m" + i, 55));
        }

        assertThat(compare(old, now).lines()).anyMatch(line -> line.startsWith("There is no verdict on Suite.loss,"));
    }

    /** Returns benchmarks with one fork, which are named after their places. */
    private static List<JmhJson> suite(DoubleStream nanos) {
        double[] times = nanos.toArray();
        return IntStream.range(0, times.length).mapToObj(i -> time("a.Suite.m" + i, times[i])).toList();
    }

    private static DoubleStream repeated(int count, double nanos) {
        return DoubleStream.generate(() -> nanos).limit(count);
    }

    @Test
    void withOneForkManyGainsDisplaceNoLosses() throws IOException {
        List<JmhJson> now = suite(DoubleStream.concat(DoubleStream.of(170, 160, 150), repeated(22, 25)));

        assertThat(compare(suite(repeated(25, 100)), now).lines()).filteredOn(line -> line.startsWith("Suite.m"))
                .hasSize(SummaryRows.ROOM).map(line -> line.split(" ")[0])
                .startsWith("Suite.m0", "Suite.m1", "Suite.m2");
    }

    @Test
    void withOneForkTinyGainsDisplaceNoLosses() throws IOException {
        List<JmhJson> now = suite(DoubleStream.concat(repeated(45, 150), repeated(15, 99.9)));

        assertThat(compare(suite(repeated(60, 100)), now).lines()).filteredOn(line -> line.startsWith("Suite.m"))
                .hasSize(SummaryRows.ROOM).allMatch(line -> line.contains("1.50×"));
    }

    @Test
    void severalVariantsGetNoCommonTendency() throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 15; i++) {
            entries.add(time("a.Suite.m" + i, 100).param("impl", "base"));
            entries.add(time("a.Suite.m" + i, 50).param("impl", "fast"));
            entries.add(time("a.Suite.m" + i, 200).param("impl", "slow"));
        }

        assertThat(report(entries, "--by", "impl=base").lines()).anyMatch(line -> line.startsWith("Left out: "))
                .noneMatch(line -> line.contains("Over all scores"));
    }

    /** The product of the costs is 4^15 / 2^5 × 1.1 / 1.1 = 2^25, and that of a rate is its inverse. */
    @ParameterizedTest
    @CsvSource({"--threshold=5, 16 look slower and 6 faster by more than 5 %, 2.00",
        "--threshold=20, 15 look slower and 5 faster by more than 20 %, 2.00",
        "--more-is-better=mean, 6 look slower and 16 faster by more than 5 %, 0.50"})
    void oneLineSaysWhichWayTheScoresLean(String flag, String counts, String cost) throws IOException {
        List<JmhJson> old = suite(repeated(25, 110));
        List<JmhJson> now = suite(Streams.concat(repeated(15, 440), repeated(5, 55), repeated(3, 110),
                DoubleStream.of(121, 100)));
        String line = "Scores without a verdict: 25, of which " + counts + ". Over all scores, an operation costs "
                + cost + "× as much (geometric mean). This is not a verdict.";

        assertThat(compare(old, now, flag).lines()).contains(line).last().asString().endsWith(" 25 can't tell.");
        assertThat(directory.resolve("comparison.md")).content().contains(counts);
        assertThat(directory.resolve("comparison.html")).content().contains(counts);
        assertThat(compare(old, now, flag, "--all").lines()).doesNotContain(line);
    }

    @Test
    void theTendencyLeavesOutAllocationAndMissingScoresAndCountsOnlyOpenOnes() throws IOException {
        List<JmhJson> old = new ArrayList<>(List.of(time("a.Suite.gone", 100)));
        List<JmhJson> now = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            old.add(time("a.Suite.m" + i, 99, 100, 101).secondary(ALLOC, "B/op", eachFork(8, 8, 8)));
            now.add(time("a.Suite.m" + i, 297, 300, 303).secondary(ALLOC, "B/op", eachFork(80, 80, 80)));
        }

        assertThat(compare(old, now).lines())
                .anyMatch(line -> line.startsWith("Over all scores, an operation costs 3.00× as much"));
    }

    @Test
    void aMissingBenchmarkIsNamedWithoutARatio() throws IOException {
        JmhJson kept = time("a.B.kept", 99, 100, 100, 101, 100);

        assertThat(compare(List.of(kept, time("a.B.gone", 99, 100, 101)), List.of(kept)).lines())
                .contains("There is no verdict on B.gone.");
    }

    @Test
    void aBaselineThatIsAVariantIsComparedInOneDirection() throws IOException {
        List<JmhJson> entries = List.of(addPath("node", 40), addPath("lock", 50));

        assertThat(report(entries, "--by", "path").lines()).filteredOn(line -> line.contains("×"))
                .containsExactly("lock against node: speed 1.25× (1.25 to 1.25), lock is better");
        assertThat(directory.resolve("report.html")).content().doesNotContain("0.80×");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "checksum"})
    void eachBaselineThatRanHasALine(String sink) throws IOException {
        List<JmhJson> entries = new ArrayList<>(List.of(addPath("node", 40).param("sink", sink)));
        RIVALS.forEach(rival -> entries.add(addPath(rival, 20).param("sink", sink)));

        assertThat(report(entries).lines()).filteredOn(line -> line.contains("×")).zipSatisfy(RIVALS,
                (line, rival) -> assertThat(line).contains("node against " + rival + ": speed 2.00×"));
    }

    @Test
    void aLargeRunShowsTheLargestWinOrLossAgainstEachBaseline() throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int threads = 1; threads <= 8; threads++) {
            entries.add(addPath("node", 40).field("threads", threads));
            for (String rival : RIVALS) {
                entries.add(addPath(rival, rival.equals("disruptor") ? 80 : threads).field("threads", threads));
            }
        }
        List<String> lines = report(entries).lines();

        assertThat(lines).filteredOn(line -> line.contains("against disruptor: speed 0.50×")).hasSize(4);
        assertThat(lines).filteredOn(line -> line.matches("1 handler.* speed 40×.*")).hasSize(4);
        assertThat(lines).endsWith("Left out: 16 better, 4 worse; --all lists them.");
        assertThat(report(entries, "--all").lines()).filteredOn(line -> line.contains("×")).hasSize(40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"report.txt", "report.md", "report.html"})
    void openLossesHideNoWinInAnyForm(String file) throws IOException {
        List<JmhJson> entries = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            entries.add(time("a.Map.open" + i, 99.8, 100, 100.2).param("impl", "old"));
            entries.add(time("a.Map.open" + i, 124, 130, 136).param("impl", "new"));
        }
        entries.add(time("a.Map.winner", 99.8, 100, 100.2).param("impl", "old"));
        entries.add(time("a.Map.winner", 9.98, 10, 10.02).param("impl", "new"));

        assertThat(report(entries, "--by", "impl").lines()).anyMatch(line -> line.startsWith("Map.winner "))
                .contains("Left out: 1 can't tell; --all lists them.");
        assertThat(directory.resolve(file)).content().containsSubsequence("Map.winner", "Left out: 1 can");

        report(entries, "--by", "impl", "--all");
        assertThat(directory.resolve(file)).content().contains("Map.open19").doesNotContain("Left out");
    }

    private static JmhJson addPath(String path, double rate) {
        return new JmhJson("gcounter.bench.addpath.AddPathBenchmark.handlers1", forks(rate)).field("mode", "thrpt")
                .unit("ops/us").param("path", path).param("burst", "64");
    }
}
