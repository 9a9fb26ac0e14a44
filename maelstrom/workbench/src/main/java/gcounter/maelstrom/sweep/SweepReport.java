package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.core.type.TypeReference;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.Pair;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Phase;
import gcounter.lab.program.CpuClock;
import gcounter.lab.report.Block;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.report.TextRenderer;
import gcounter.lab.stats.StoppingRule;
import gcounter.maelstrom.check.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the results of a sweep as text, CSV, JSON and a page. Main thread. */
public final class SweepReport {
    /** Flags with which a node gets warm within a test. */
    public static final String WARM_FLAGS = "--node-count 1 --rate 400000 --concurrency 2000";

    private final Grid grid;
    private final Map<Point, TestFigures> tests;
    private final List<Curve> curves;
    private final List<SeriesComparison> comparisons;
    private final ComparisonReport answers;
    /** The figures that some test measured. */
    private final List<SweepFigure> columns;
    private final int repetitions;
    private final List<String> ignoredOptions;

    /** @param ignoredOptions the warnings of baselines that have ignored options */
    SweepReport(Grid grid, Map<Point, TestFigures> tests, List<Explanation> explanations, List<String> ignoredOptions) {
        this.ignoredOptions = ignoredOptions;
        this.grid = grid;
        this.tests = tests;
        this.curves = Curve.of(grid, tests);
        this.comparisons = SeriesComparison.all(grid, tests);
        List<Pair> pairs = comparisons.stream().map(SeriesComparison::pair).toList();
        Findings findings = QualityGate.USUAL.judge(pairs, SeriesComparison::label);
        this.answers = answers(findings, comparisons, explanations);
        this.columns = Stream.of(SweepFigure.values())
                .filter(figure -> tests.values().stream().anyMatch(test -> !Double.isNaN(test.get(figure)))).toList();
        this.repetitions = tests.keySet().stream().mapToInt(Point::repetition).max().orElse(1);
    }

    /** The worst verdict of a test. */
    public Verdict valid() {
        return tests.values().stream().map(TestFigures::valid).reduce(Verdict.VALID, Verdict::and);
    }

    /**
     * Writes {@code table.txt}, {@code sweep.csv}, {@code sweep.json} and {@code report.html}.
     *
     * @param command the sweep's command line
     */
    public void write(Path directory, String command) throws IOException {
        Files.writeString(directory.resolve("table.txt"), figures(directory) + answer());
        Files.writeString(directory.resolve("sweep.csv"), csv());
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("command", command);
        results.put("cores", Runtime.getRuntime().availableProcessors());
        results.put("grid", grid.results());
        results.put("curves", curves);
        if (!comparisons.isEmpty()) {
            results.put("differences", comparisons);
            results.put("answers", answers.sentences());
        }
        Files.writeString(directory.resolve("sweep.json"),
                SweepJson.MAPPER.valueToTree(results).toPrettyString() + "\n");
        new SweepPage(this, grid, curves, new TestLinks(directory, tests.keySet())).write(command);
    }

    /** Returns the largest number of tests of one series at one rate. */
    int repetitions() {
        return repetitions;
    }

    /** Returns the figures behind the latencies, which are costs per operation. */
    private Stream<SweepFigure> costs() {
        return columns.stream().filter(figure -> figure.compareTo(SweepFigure.P99) > 0);
    }

    List<String> head() {
        List<String> head =
                new ArrayList<>(List.of("variant", "#asked/s", "#achieved/s", "#p50 ms", "#p99 ms", "#p99 range"));
        costs().map(SweepFigure::figure).map(figure -> "#" + figure.withUnit(figure.heading()))
                .forEach(heading -> head.add(heading.replace("/op µs", " µs/op")));
        head.addAll(List.of("limit", "verdict", "remark"));
        return head;
    }

    /** Returns a row for each step, curve by curve. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Curve curve : curves) {
            for (int i = 0; i < curve.steps().size(); i++) {
                RateStep step = curve.steps().get(i);
                List<String> row = new ArrayList<>(List.of(curve.label(), Numbers.format(step.rate()),
                        Numbers.format(step.achieved()), Numbers.format(step.p50()), Numbers.format(step.p99()),
                        range(step)));
                costs().forEach(figure -> row.add(Numbers.format(step.median(figure))));
                String knee = curve.isLowerBound() ? "knee or more" : "knee";
                row.addAll(List.of(step.limit(), step.verdict(), i == curve.knee() && !grid.hasOneRate() ? knee : ""));
                rows.add(row);
            }
        }
        return rows;
    }

    private String range(RateStep step) {
        return repetitions == 1 || !step.hasLatencies() ? ""
                : Numbers.format(step.p99Least()) + " – " + Numbers.format(step.p99Most());
    }

    /** Returns the table of figures, followed by the knees that a search found. */
    public String table() {
        String knees = curves.stream().filter(curve -> curve.says() != null)
                .map(curve -> "\n" + curve.label() + " " + curve.says() + ".").collect(Collectors.joining());
        return new DataTable(head(), rows()).withoutEmptyColumns().text() + knees;
    }

    /** Returns a row for each quantity of each comparison. */
    DataTable ratioTable() {
        List<String> head = List.of("rate", "variant", "quantity", "ratio", "#rounds");
        return new DataTable(head, answers.findings().all().stream().map(SweepReport::ratioRow).toList());
    }

    private static List<Object> ratioRow(Finding finding) {
        Comparison comparison = finding.comparison();
        return List.of(SeriesComparison.label(finding.pair().inCase().coordinates()), comparison.sides(),
                comparison.noun(), new RatioLabel(comparison).cell(), comparison.ratio().rounds());
    }

    public String ratios() {
        return comparisons.isEmpty() ? "" : "\n" + ratioTable().text();
    }

    /** Returns both tables, and the notes on them. */
    public String figures(Path directory) {
        return table() + ratios() + "\n" + TextRenderer.render(notes(directory)) + "\n";
    }

    /** Returns what the figures rest on: the seconds that the latencies cover, missing CPU times, a busy machine. */
    List<Block> notes(Path directory) {
        TestFigures any = tests.values().iterator().next();
        Optional<Block> busy = new SweepDirectory(directory).run().earlier().flatMap(Block.Warning::ofBusyMachine);
        List<Block> notes = new ArrayList<>(List.of(any.latencySpan()));
        if (!columns.contains(SweepFigure.CPU) && !CpuClock.readsOtherProcesses()) {
            notes.add(new Block.Paragraph("The nodes' CPU time is not measured on this system."));
        }
        busy.ifPresent(notes::add);
        return notes;
    }

    /** Returns the warnings, the sentences and the explanations, or an empty string if there are none. */
    public String answer() {
        List<String> lines = new ArrayList<>(ignoredOptions);
        if (!comparisons.isEmpty()) {
            coldWarning().ifPresent(lines::add);
            lines.add(answers.answer());
        }
        return lines.isEmpty() ? "" : "\n" + String.join("\n", lines) + "\n";
    }

    List<String> ignoredOptions() {
        return ignoredOptions;
    }

    /** One round gives no interval, so the comparisons that have only one share a sentence. */
    private static ComparisonReport answers(Findings findings, List<SeriesComparison> comparisons,
            List<Explanation> explanations) {
        Set<Pair> lackRounds = comparisons.stream().filter(comparison -> comparison.rounds() == 1)
                .map(SeriesComparison::pair).collect(Collectors.toSet());
        Findings withIntervals = findings.only(one -> !lackRounds.contains(one.pair()));
        List<String> sentences = new ArrayList<>(new FindingSummary(withIntervals).sentences(SweepReport::hasSentence));
        SummaryRows all = new SummaryRows(new FindingSummary(findings).parts(), SummaryRows.UNLIMITED);
        if (lackRounds.isEmpty()) {
            return new ComparisonReport(findings, all, sentences, explanations);
        }
        sentences.add("Can't tell from one round whether the variants differ: add --repeat "
                + StoppingRule.RELIABLE_ROUNDS + ", or --budget 5m.");
        return new ComparisonReport(findings.withoutAdvice(), all, sentences, explanations);
    }

    /** The table has all ratios. The sentences repeat these, and are the {@code answers} of {@code sweep.json}. */
    private static boolean hasSentence(Finding finding) {
        return FindingSummary.isAnswer(finding) || finding.differs() || finding.comparison().isClearLoss();
    }

    /** Returns a warning if the tests were too short to show the cost of warm nodes. */
    Optional<String> coldWarning() {
        return !columns.contains(SweepFigure.COLD_CPU) || columns.contains(SweepFigure.WARM_CPU) ? Optional.empty()
                : Optional.of("No node got warm, which takes " + Numbers.format(Phase.WARM_OPERATIONS)
                        + " operations. To compare warm nodes, raise --time-limit, or use " + WARM_FLAGS + ".");
    }

    public ComparisonReport answers() {
        return answers;
    }

    List<SeriesComparison> comparisons() {
        return comparisons;
    }

    /** Returns a line for each test, in the order in which they ran. */
    String csv() {
        List<Map<String, Object>> rows = new ArrayList<>();
        tests.forEach((point, figures) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("series", point.label());
            row.putAll(columns(point.series()));
            row.put("repetition", point.repetition());
            row.put("asked", Point.figure(point.rate()));
            row.putAll(columns(figures.fixedColumns()));
            rows.add(row);
        });
        // Only some series have the columns of a variant.
        Set<String> head = new LinkedHashSet<>();
        rows.forEach(row -> head.addAll(row.keySet()));
        for (SweepFigure figure : columns) {
            head.add(figure.key());
            Iterator<Map<String, Object>> row = rows.iterator();
            tests.values().forEach(test -> row.next().putAll(columns(Map.of(figure.key(), test.get(figure)))));
        }
        return String.join(",", head) + "\n" + rows.stream().map(row -> head.stream().map(row::get)
                .map(SweepReport::quoted).collect(Collectors.joining(",")) + "\n").collect(Collectors.joining());
    }

    private static Map<String, Object> columns(Object value) {
        return SweepJson.MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() { });
    }

    private static String quoted(Object value) {
        String text = value == null ? "" : value instanceof List<?> words ? words.stream().map(String::valueOf)
                .collect(Collectors.joining(" ")) : value.toString();
        return text.matches("[^\",\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
