package gcounter.bench.published;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.base.Splitter;
import gcounter.bench.tool.readme.FigureTable;
import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Holds the figures in the pages and in the committed report to a second calculation from the raw data. */
@Thorough
class RecalculationTest {
    private static final Path RESULTS = Repository.path(Readmes.RESULTS);
    private static final String FIGURES = "counter-bench/doc/figures.md";
    private static final Pattern NUMBER = Pattern.compile("(\\d[\\d,]*(?:\\.\\d+)?)(M?)");
    private static final Pattern WORD = Pattern.compile("better|worse|equal|can't tell");
    private static final String LABEL = "[\\d.,]+× \\([^)]*\\), (?:ours is )?(?:" + WORD + ")";

    /** The rows of the picture from the top: our side's benchmark, figure, variant and parameters, and the other. */
    private static final List<List<String>> IDEAS = rows("""
            StoreBenchmark.add mean no_groups storeMicros=1000          | cas_per_add
            StoreBenchmark.add mean mutex storeMicros=1000              | no_groups
            AddPathBenchmark.handlers4 mean node burst=1 sink=          | adder+queue
            FloodBenchmark.requests mean counter cores=all compiler=    | queue
            FloodBenchmark.requests mean counter compiler=c2            | queue
            FloodBenchmark.requests mean counter cores=all compiler=    | locked
            ArrivalBenchmark.adds p50 counter storeMicros=20000         | one_slot
            ColdBenchmark.requests cpu counter                          | own_thread
            """);

    /** The rows of the table against the mutex, in the same form. */
    private static final List<List<String>> MUTEX = rows("""
            FloodBenchmark.requests mean counter cores=all compiler=    | mutex
            FloodBenchmark.requests nodeCpu counter cores=all compiler= | mutex
            FloodBenchmark.requests mean counter compiler=c2            | mutex
            FloodBenchmark.requests mean counter cores=one              | mutex
            NodeBenchmark.request mean counter mix=adds window=64       | mutex
            OneAddBenchmark.add p50 counter                             | mutex
            ArrivalBenchmark.adds p50 counter storeMicros=20000         | mutex
            ColdBenchmark.requests started counter                      | mutex
            """);

    private final RawResults raw = new RawResults(RESULTS.resolve(Results.FILE));

    RecalculationTest() throws IOException {}

    /** The forks of both sides of a comparison, in the rounds that both have. */
    private record Sides(double[] ours, double[] theirs, boolean moreIsBetter) {}

    @Test
    void thePictureHasTheRatiosOfTheRawData() throws IOException {
        assertLabels(unescaped(between(FIGURES, "ideas")), IDEAS);
    }

    @Test
    void theMutexTableHasTheRatiosOfTheRawData() throws IOException {
        assertLabels(between(FIGURES, "mutex"), MUTEX);
    }

    @Test
    void theMutexTableHasTheMeansOfTheRawData() throws IOException {
        assertThat(table(FIGURES, "mutex")).zipSatisfy(MUTEX, (cells, row) -> {
            Sides sides = sides(row.get(0), row.get(1));
            String means = cells.get(2) + " " + cells.get(3);
            assertThat(shows(means, RawResults.mean(sides.ours), RawResults.mean(sides.theirs))).as(means).isTrue();
        });
    }

    @Test
    void theReadmeHasTheRatiosOfTheRawData() throws IOException {
        assertThat(Prose.numbersOfTheReadme()).containsSubsequence(
                againstTheMutex("FloodBenchmark.requests mean counter cores=all compiler="),
                againstTheMutex("FloodBenchmark.requests nodeCpu counter cores=all compiler="),
                againstTheMutex("FloodBenchmark.requests mean counter cores=one"));
    }

    private String againstTheMutex(String ours) {
        Sides sides = sides(ours, "mutex");
        return Prose.rounded(ExpectedRatio.of(sides.ours, sides.theirs).value(), 2);
    }

    private void assertLabels(String text, List<List<String>> expected) {
        assertThat(matches(LABEL, text))
                .zipSatisfy(expected, (label, row) -> assertLabel(label, sides(row.get(0), row.get(1))));
    }

    @ParameterizedTest
    @CsvSource({"ideas.svg, true", "ideas-narrow.svg, false"})
    void thePictureShowsWhatItsTextSays(String file, boolean hasIntervals) throws IOException {
        List<String> labels = matches(LABEL, unescaped(between(FIGURES, "ideas")));
        List<String> parts = labels.stream().map(label -> hasIntervals ? label : label.replaceFirst(" \\(.*\\)", ""))
                .toList();

        assertThat(unescaped(Files.readString(RESULTS.resolve("plots").resolve(file)))).containsSubsequence(parts);
    }

    /** Restores the apostrophe of "can't tell". */
    private static String unescaped(String markup) {
        return markup.replace("&#39;", "'");
    }

    @Test
    void eachSinkHasTheRatiosOfTheRawData(@TempDir Path home) throws IOException {
        String page = draw(FigureTable.SINKS, RESULTS, home);
        String ours = "AddPathBenchmark.handlers$1 mean node burst=$2 sink=";
        List<String> baselines = List.of("disruptor", "disruptor-rings", "adder+queue", "striped", "lock");

        assertThat(table(page, "sinks")).hasSize(8).allSatisfy(row ->
                assertColumns(row, row.get(0).replaceFirst("(.*), (.*), (replies)?", ours), baselines));
    }

    @Test
    void theCalibrationIsDrawnFromItsStoredResults(@TempDir Path home) throws IOException {
        String page = draw(FigureTable.CALIBRATION, RESULTS.resolve("calibration.json"), home);

        assertThat(between("counter-bench/doc/statistics.md", "calibration")).isEqualTo(between(page, "calibration"));
    }

    /** Draws a table into a new page, and returns the page's path. */
    private static String draw(FigureTable table, Path results, Path home) throws IOException {
        Path page = Files.writeString(home.resolve("README.md"), "<!-- figures: " + table + " -->\n<!-- end -->\n");
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        new Readmes(home).draw(List.of(table), List.of(Results.read(results)), silent);
        return page.toString();
    }

    @Test
    void theContentionTableHasTheRatiosOfTheRawData(@TempDir Path home) throws IOException {
        String page = draw(FigureTable.CONTENTION, RESULTS, home);
        String ours = "ContentionBenchmark.handlers$1 mean node burst=$2";
        List<String> baselines =
                List.of("lock", "synchronized", "adder+queue", "disruptor", "striped", "disruptor-rings");

        assertThat(table(page, "contention")).hasSize(4).allSatisfy(row ->
                assertColumns(row, row.get(0).replaceFirst("(.*), (.*)", ours), baselines));
    }

    @Test
    void theHandlersTableHasTheRatiosOfTheRawData() throws IOException {
        List<List<String>> cells = Stream.of("lock", "disruptor", "striped", "disruptor-rings")
                .flatMap(rival -> Stream.of(1, 2, 4)
                        .map(count -> List.of("ContentionBenchmark.handlers" + count + " mean node burst=1", rival)))
                .toList();

        assertLabels(between(FIGURES, "handlers"), cells);
    }

    private void assertColumns(List<String> row, String ours, List<String> baselines) {
        for (int column = 0; column < baselines.size(); column++) {
            assertLabel(row.get(column + 1), sides(ours, baselines.get(column)));
        }
    }

    @ParameterizedTest
    @CsvSource({"maelstrom/doc/limits.md, workbench, messages", "maelstrom/daemon/doc/limits.md, daemon, cpu"})
    void theTestsHaveTheRangesOfTheRawData(String page, String name, String lastFigure) throws IOException {
        RawResults tests = new RawResults(RESULTS.resolve(name + ".json"));
        List<String> figures = List.of("mean", "p50", "p99", lastFigure);

        assertThat(table(page, name)).isNotEmpty().allSatisfy(row -> {
            JsonNode entry = tests.entry("", List.of(), row.get(0).replace("`", ""));
            for (int column = 0; column < figures.size(); column++) {
                assertRange(row.get(column + 1), RawResults.forks(entry, figures.get(column)));
            }
        });
    }

    @Test
    void eachForkOfTheReportHasTheValueOfItsRawData() throws IOException {
        List<Score> scores = Results.read(RESULTS).scores();
        for (int i = 0; i < scores.size(); i++) {
            Score score = scores.get(i);
            List<String> figures = score.key().isSampled() ? List.of("mean", "p50", "p99", "p99.9") : score.described();
            for (String figure : figures) {
                double[] expected = RawResults.forks(raw.entry(i), figure);
                assertThat(score.values(figure).byRound()).as("%s of %s", figure, score.key())
                        .zipSatisfy(DoubleStream.of(expected).boxed().toList(),
                                (value, wanted) -> assertThat(value).isCloseTo(wanted, withinPercentage(0.01)));
            }
        }
    }

    @Test
    void theCommittedReportHasTheRangesAndIntervalsOfANewOne(@TempDir Path directory) throws IOException {
        BenchReport.write(Results.read(RESULTS), Criteria.USUAL, directory);
        String range = NUMBER + " to " + NUMBER;

        assertThat(matches(range, Files.readString(RESULTS.resolve("report.txt")))).isNotEmpty()
                .isEqualTo(matches(range, Files.readString(directory.resolve("report.txt"))));
    }

    /** @param ours benchmark, figure, variant and parameters, separated by spaces */
    private Sides sides(String ours, String theirs) {
        List<String> words = Splitter.on(' ').splitToList(ours);
        String figure = words.get(1);
        List<String> params = words.subList(3, words.size());
        JsonNode own = raw.entry(words.get(0), params, words.get(2));
        JsonNode other = raw.entry(words.get(0), params, theirs);

        assertThat(other.get("rounds")).as("the rounds of %s", ours).isEqualTo(own.get("rounds"));
        boolean isRate = figure.equals("mean") && own.get("mode").asString().equals("thrpt");
        double[] ownForks = RawResults.forks(own, figure);
        double[] otherForks = RawResults.forks(other, figure);
        int shared = Math.min(ownForks.length, otherForks.length);
        return new Sides(Arrays.copyOf(ownForks, shared), Arrays.copyOf(otherForks, shared), isRate);
    }

    private static void assertLabel(String label, Sides sides) {
        Matcher word = WORD.matcher(label);
        assertThat(word.find()).as(label).isTrue();
        ExpectedRatio ratio = ExpectedRatio.of(sides.ours, sides.theirs);
        assertThat(ratio.allows(word.group(), sides.moreIsBetter)).as("%s for %s", label, ratio).isTrue();
        assertThat(shows(label, ratio.value(), ratio.low(), ratio.high())).as("%s for %s", label, ratio).isTrue();
    }

    private static void assertRange(String cell, double[] forks) {
        DoubleSummaryStatistics all = DoubleStream.of(forks).summaryStatistics();
        String range = cell.contains(" to ") ? cell : cell + " to " + cell;

        assertThat(shows(range, all.getMin(), all.getMax())).as("%s for %s", cell, all).isTrue();
    }

    /** Returns whether a text has these numbers, each rounded to the digits that it shows. */
    private static boolean shows(String text, double... values) {
        List<MatchResult> numbers = NUMBER.matcher(text).results().toList();
        return numbers.size() == values.length
                && IntStream.range(0, values.length).allMatch(i -> isRounded(numbers.get(i), values[i]));
    }

    private static boolean isRounded(MatchResult number, double value) {
        BigDecimal shown = new BigDecimal(number.group(1).replace(",", ""));
        double exact = number.group(2).isEmpty() ? value : value / 1e6;
        return Math.abs(shown.doubleValue() - exact) <= 0.501 * shown.ulp().doubleValue();
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
    }

    private static String between(String page, String name) throws IOException {
        return matches("(?s)<!-- figures: " + name + " -->.*?<!-- end -->", Files.readString(Repository.path(page)))
                .get(0);
    }

    /** Returns the cells of a published table, without its head. */
    private static List<List<String>> table(String page, String name) throws IOException {
        List<String> lines = matches("(?m)(?<=^\\| ).*(?= \\|$)", between(page, name));
        return rows(String.join("\n", lines.subList(2, lines.size())));
    }

    private static List<List<String>> rows(String text) {
        return text.lines().map(Splitter.on(" | ").trimResults()::splitToList).toList();
    }
}
