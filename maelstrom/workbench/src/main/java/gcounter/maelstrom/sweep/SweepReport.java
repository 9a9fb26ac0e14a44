package gcounter.maelstrom.sweep;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Phase;
import gcounter.lab.program.CpuClock;
import gcounter.lab.report.Block;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.MarkdownRenderer;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.report.TextRenderer;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.console.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the tables and answers of a sweep together, for the terminal and for its files. Main thread. */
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
    private final StepTable table;
    private final List<String> warnings;
    private final boolean isPartial;

    /**
     * @param warnings  sentences on inherited variables, ignored options, and series that are the same program
     * @param isPartial whether the sweep still runs, or has been ended by a signal or an error
     */
    SweepReport(Grid grid, Map<Point, TestFigures> tests, List<Explanation> explanations, List<String> warnings,
                boolean isPartial) {
        this.isPartial = isPartial;
        this.warnings = warnings;
        this.grid = grid;
        this.tests = tests;
        this.curves = Curve.of(grid, tests);
        this.comparisons = SeriesComparison.all(grid, tests);
        this.answers = SweepAnswers.of(comparisons, explanations);
        this.columns = Stream.of(SweepFigure.values())
                .filter(figure -> tests.values().stream().anyMatch(test -> !Double.isNaN(test.get(figure)))).toList();
        int repetitions = tests.keySet().stream().mapToInt(Point::repetition).max().orElse(1);
        this.table = new StepTable(grid, curves, columns, repetitions);
    }

    /** The worst verdict of a test. */
    public Verdict valid() {
        return tests.values().stream().map(TestFigures::valid).reduce(Verdict.VALID, Verdict::and);
    }

    /**
     * Writes the report in every format.
     *
     * @param command the sweep's command line
     */
    void write(Path directory, String command) throws IOException {
        SweepPage page = new SweepPage(this, grid, curves, new TestLinks(directory, tests.keySet()));
        new SweepDirectory(directory).replaceReports(Map.of(
                directory.resolve("table.txt"), figures(directory) + answer(),
                directory.resolve("sweep.csv"), csv(),
                directory.resolve("sweep.json"), json(command),
                directory.resolve("report.md"), MarkdownRenderer.render(brief(directory, command)),
                directory.resolve("report.html"), page.html(command)));
    }

    private String json(String command) {
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("command", command);
        if (isPartial) {
            results.put("partial", true);
        }
        results.put("cores", Runtime.getRuntime().availableProcessors());
        results.put("grid", grid.results());
        results.put("curves", curves);
        if (!comparisons.isEmpty()) {
            results.put("differences", comparisons);
            results.put("answers", answers.sentences());
        }
        return SweepJson.MAPPER.valueToTree(results).toPrettyString() + "\n";
    }

    String title() {
        return grid.hasOneRate() ? "At " + Numbers.format(grid.rates().getFirst()) + " operations per second"
                : "Throughput against latency";
    }

    /** Returns the report for a design document: the tables, the verdicts, and how they came about. */
    private List<Block> brief(Path directory, String command) {
        List<Block> blocks = new ArrayList<>(List.of(new Block.Heading(title()), new Block.Table(table.main())));
        blocks.add(new Block.Table(table.details()));
        table.knees().forEach(knee -> blocks.add(new Block.Lead(knee)));
        if (!comparisons.isEmpty()) {
            blocks.add(new Block.Table(ratioTable()));
        }
        blocks.addAll(notes(directory));
        Stream.of(warnings, answers.findings().remarks()).flatMap(List::stream).map(Block.Paragraph::new)
                .forEach(blocks::add);
        answers.sentences().forEach(sentence -> blocks.add(new Block.Lead(sentence)));
        new SweepDirectory(directory).run().earlier().stream()
                .flatMap(run -> Stream.concat(run.variantDescriptions().stream(), run.description().stream()))
                .map(Block.Footnote::new).forEach(blocks::add);
        blocks.add(new Block.ShellCommand(command));
        return blocks;
    }

    StepTable table() {
        return table;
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

    /** Returns all tables, and the notes on them. */
    public String figures(Path directory) {
        String knees = table.knees().stream().map(knee -> "\n" + knee + "\n").collect(Collectors.joining());
        return table.main().text() + "\n" + table.details().text() + knees + ratios() + "\n"
                + TextRenderer.render(notes(directory)) + "\n";
    }

    /** Returns what the figures rest on: which tests, which of their seconds, and how quiet a machine. */
    List<Block> notes(Path directory) {
        TestFigures any = tests.values().iterator().next();
        Optional<Block.Warning> busy =
                new SweepDirectory(directory).run().earlier().flatMap(Block.Warning::ofBusyMachine);
        List<Block> notes = new ArrayList<>();
        if (isPartial) {
            notes.add(new Block.Warning("A partial report", "The sweep has run " + progress()
                    + ". If it has stopped, add --resume to its command."));
        }
        notes.add(any.latencySpan());
        if (curves.stream().flatMap(curve -> curve.steps().stream()).anyMatch(RateStep::hasSomeTestsWithoutLatencies)) {
            notes.add(new Block.Paragraph("A test that fell too far behind to have latencies counts as the slowest in "
                    + "a median. Ratios leave out its round."));
        }
        if (grid.isUnderJepsen()) {
            notes.add(new Block.Paragraph("The tests ran under Jepsen's Maelstrom. The nodes' CPU time is not "
                    + "measured. Latencies leave out the wait for a free client."));
        } else if (!columns.contains(SweepFigure.CPU) && !CpuClock.readsOtherProcesses()) {
            notes.add(new Block.Paragraph("The nodes' CPU time is not measured on this system."));
        }
        busy.ifPresent(notes::add);
        return notes;
    }

    private String progress() {
        int planned = grid.points().size();
        return grid.isSearch() || tests.size() >= planned ? Text.count(tests.size(), "test")
                : tests.size() + " of " + planned + " tests";
    }

    /** Returns the warnings, the sentences and the explanations, or an empty string if there are none. */
    public String answer() {
        List<String> lines = new ArrayList<>(warnings);
        if (!comparisons.isEmpty()) {
            coldWarning().ifPresent(lines::add);
            lines.add(answers.answer());
        }
        return lines.isEmpty() ? "" : "\n" + String.join("\n", lines) + "\n";
    }

    List<String> warnings() {
        return warnings;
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

    String csv() throws IOException {
        return new SweepCsv(tests, columns).text();
    }
}
