package gcounter.bench.tool.report;

import static java.util.stream.Collectors.joining;

import gcounter.bench.tool.catalog.Question;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.lab.comparison.Findings;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.report.Block;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.ForkPlots;
import gcounter.lab.report.HtmlRenderer;
import gcounter.lab.report.MarkdownRenderer;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.report.SummaryRows.Row;
import gcounter.lab.report.TextRenderer;
import gcounter.lab.run.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The report on one run or on two: for a terminal, as a page, as Markdown and as JSON. The laboratory's
 * {@link ComparisonReport} presents the variants. This adds what only benchmarks have: the questions about baselines,
 * and the figures that were not compared. The answer comes first, then the details, then the method. One thread.
 */
public final class BenchReport {
    public static final String PAGE = "report.html";
    private static final String JSON = "verdicts.json";
    private static final String TEXT = "report.txt";
    private static final String MARKDOWN = "report.md";
    private static final String PLOTS = "plots";
    public static final String COMPARISON_PAGE = "comparison.html";
    private static final String RATIOS = "experiment";
    private static final String SCORES = "scores-";
    private static final Pattern PLOT_FILE = Pattern.compile(Stream.concat(Questions.ALL.stream().map(Question::id),
            Stream.of(RATIOS, SCORES + "\\d+", Overview.ID + "(?:-narrow)?")).collect(joining("|", "(?:", ")\\.svg")));

    private final ComparedResults compared;
    private final List<ChartData> charts;
    private final Overview overview;
    private final int room;
    private final SummaryRows rows;
    private final ComparisonReport variants;
    private final ScoreSection scores;
    private final MethodSection method;
    private final Glossary glossary = new Glossary();
    private final List<Block> blocks = new ArrayList<>();
    private final Set<Block> footnotes = new HashSet<>();
    /** The pictures that also get files of their own, by name. */
    private final Map<String, Drawing> plots = new LinkedHashMap<>();

    /** @param listsAll whether the summary has every comparison */
    public BenchReport(ComparedResults compared, List<Explanation> explanations, boolean listsAll) {
        this.compared = compared;
        room = listsAll ? SummaryRows.UNLIMITED : SummaryRows.ROOM;
        charts = ChartData.of(compared.scoresToChart());
        overview = new Overview(charts);
        Findings ofVariants = compared.findings().only(finding -> finding.pair().inCase().hasVariants());
        List<List<Row>> parts = new ArrayList<>(new FindingSummary(ofVariants).parts());
        parts.addAll(overview.parts());
        rows = new SummaryRows(parts, room);
        variants = ComparisonReport.of(ofVariants, rows, explanations);
        scores = new ScoreSection(compared, charts);
        method = new MethodSection(compared, !overview.isEmpty());

        opening();
        charts.forEach(this::question);
        otherFigures();
        blocks.addAll(method.blocks());
    }

    /** Writes the report on a run. The flame graphs in the directory explain its differences. */
    public static BenchReport write(Results results, Criteria criteria, Path directory) throws IOException {
        ComparedResults compared = ComparedResults.of(results, criteria);
        Path graphs = directory.resolve(RunDirectory.FLAME_GRAPHS);
        BenchReport report = new BenchReport(compared, Profiles.explain(compared, graphs), criteria.listsAll());
        report.linkFlameGraphs(Explanation.plainGraphs(graphs));
        Map<Path, String> files =
                report.texts(directory.resolve(PAGE), directory.resolve(MARKDOWN), directory.resolve(JSON));
        files.put(directory.resolve(TEXT), report.title() + "\n\n" + TextRenderer.render(report.blocks) + "\n");
        files.putAll(report.pictures(directory.resolve(PLOTS)));
        new OwnFiles(directory).write(files);
        return report;
    }

    /** Returns the files that the report on a run may replace. Its results will decide which plots it has. */
    public static List<Path> filesIn(Path directory) throws IOException {
        List<Path> files = new ArrayList<>(Stream.of(PAGE, TEXT, MARKDOWN, JSON).map(directory::resolve).toList());
        if (Files.isDirectory(directory.resolve(PLOTS))) {
            try (Stream<Path> plots = Files.list(directory.resolve(PLOTS))) {
                plots.filter(plot -> PLOT_FILE.matcher(plot.getFileName().toString()).matches()).forEach(files::add);
            }
        }
        return files;
    }

    /** Writes the report on two runs, under names that leave the report of either in place. */
    public void writeComparison(Path directory) throws IOException {
        new OwnFiles(directory).write(texts(directory.resolve(COMPARISON_PAGE), directory.resolve("comparison.md"),
                directory.resolve("comparison.json")));
    }

    private Map<Path, String> texts(Path page, Path markdown, Path json) throws IOException {
        Map<Path, String> texts = new LinkedHashMap<>();
        texts.put(page, HtmlRenderer.render(title(), blocks).text());
        texts.put(markdown, MarkdownRenderer.render(brief()));
        texts.put(json, JsonRenderer.render(findings()));
        return texts;
    }

    public Findings findings() {
        return compared.findings();
    }

    public List<Explanation> explanations() {
        return variants.explanations();
    }

    /** Returns the line that a terminal shows before the answer, if the machine was busy. */
    public Optional<String> warning() {
        return method.busyMachine().map(Block.Warning::line);
    }

    /** Returns the answer for a terminal. If nothing was compared, it is the scores. */
    public String answer() {
        if (compared.hasVariants() || !overview.isEmpty()) {
            return variants.terminal(overview.lines(rows));
        }
        List<Block> answer = new ArrayList<>(new ScoreSection(compared, List.of()).briefTable(room));
        findings().remarks().forEach(remark -> answer.add(new Block.Paragraph(remark)));
        List<String> flags = Axes.choices(compared.scores()).stream().map(name -> "--by " + name).toList();
        if (!flags.isEmpty()) {
            answer.add(new Block.Paragraph("To compare them, add " + String.join(" or ", flags) + "."));
        }
        return TextRenderer.render(answer);
    }

    private List<Block> brief() {
        List<Block> brief = new ArrayList<>(variants.brief(title(), overview.tables(rows)));
        brief.addAll(scores.briefTable(room));
        method.busyMachine().ifPresent(brief::add);
        List<String> notes = new ArrayList<>(findings().remarks().stream().limit(room).toList());
        notes.add(findings().all().isEmpty() ? ScoreSection.CAPTION : MethodSection.INTERVALS);
        notes.addAll(method.pinning());
        notes.addAll(method.iterations());
        notes.addAll(method.variants());
        notes.addAll(method.origin());
        brief.add(new Block.Footnote(String.join(" ", notes)));
        method.command(List.of()).ifPresent(brief::add);
        return brief;
    }

    private String title() {
        if (compared.hasTwoRuns()) {
            return "The new run against the old one";
        }
        if (compared.hasVariants()) {
            return "The experiment";
        }
        return charts.isEmpty() ? "Benchmarks" : Overview.TITLE;
    }

    private void opening() {
        List<Block> pictures = new ArrayList<>();
        variants.ratios().ifPresent(ratios -> {
            pictures.add(ratios);
            plots.put(RATIOS, ratios.drawing());
        });
        method.busyMachine().ifPresent(blocks::add);
        if (!overview.isEmpty()) {
            method.origin().forEach(line -> add(new Block.Paragraph(line)));
        }
        variants.opening(pictures, method.variants(), overview.plots(rows, glossary)).forEach(this::add);
        variants.details().forEach(this::add);
        if (compared.hasVariants()) {
            method.command(List.of()).ifPresent(blocks::add);
        }
    }

    private void question(ChartData chart) {
        QuestionSection section = new QuestionSection(chart);
        String heading = chart.question().heading();
        List<String> sentences = section.sentences();
        DataTable table = section.table();
        add(new Block.Heading(heading));
        glossary.define(heading + " " + String.join(" ", sentences) + " " + table.text()).ifPresent(this::add);
        sentences.forEach(sentence -> add(new Block.Paragraph(sentence)));
        plot(chart.question().id(), section.plot(), plots.isEmpty() ? ForkPlots.CAPTION : "");
        ForkPlots.withFootnote(table).forEach(this::add);
        section.allocationNote().ifPresent(blocks::add); // unlike other footnotes, it may repeat
        method.command(section.arguments()).ifPresent(this::add);
    }

    private void otherFigures() {
        if (!scores.hasRows() && scores.onlyNamed().isEmpty()) {
            return;
        }
        add(new Block.Heading(plots.isEmpty() ? "All figures" : "Other figures"));
        String caption = ForkPlots.CAPTION;
        for (DotPlot plot : scores.plots()) {
            plot(SCORES + (plots.size() + 1), plot, caption);
            caption = "";
        }
        if (scores.hasRows()) {
            ForkPlots.withFootnote(scores.table()).forEach(this::add);
            add(new Block.Paragraph(ScoreSection.CAPTION));
        }
        if (!scores.onlyNamed().isEmpty()) {
            add(new Block.Paragraph("The file of results also has " + String.join(", ", scores.onlyNamed()) + "."));
        }
    }

    private Map<Path, String> pictures(Path directory) {
        Map<Path, String> pictures = new LinkedHashMap<>();
        plots.forEach((id, plot) -> pictures.put(directory.resolve(id + ".svg"), plot.svg(Drawing.Screen.WIDE).text()));
        if (!overview.isEmpty()) {
            pictures.putAll(Overview.pictures(overview.plot(rows), directory, Overview.ID));
        }
        return pictures;
    }

    /** Links the plain graphs. The directory may also hold the differential graphs of earlier reports. */
    private void linkFlameGraphs(List<String> plainGraphs) {
        if (!plainGraphs.isEmpty()) {
            add(new Block.Heading("Flame graphs"));
            plainGraphs.forEach(name -> add(new Block.Link(name, RunDirectory.FLAME_GRAPHS + "/" + name)));
        }
    }

    private void plot(String id, Drawing plot, String caption) {
        plots.put(id, plot);
        add(new Block.Plot(plot, caption));
    }

    /** Adds a block, but each footnote only once. */
    private void add(Block block) {
        if (!(block instanceof Block.Footnote) || footnotes.add(block)) {
            blocks.add(block);
        }
    }
}
