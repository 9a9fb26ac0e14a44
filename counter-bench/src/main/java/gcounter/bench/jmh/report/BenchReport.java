package gcounter.bench.jmh.report;

import gcounter.bench.jmh.results.Change;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Findings;
import gcounter.bench.jmh.results.JmhConditions;
import gcounter.bench.jmh.results.Results;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.experiment.ExperimentResult;
import gcounter.lab.report.Block;
import gcounter.lab.report.HtmlRenderer;
import gcounter.lab.report.MarkdownRenderer;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.report.TextRenderer;
import gcounter.lab.run.Environment;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.ForkValues;
import gcounter.services.flags.CommandText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the report on a run: the self-contained {@code report.html}, {@code report.txt}, and each picture in
 * {@code plots}. The answer comes first, then the details, then the method. {@code report.md} has the answer alone, and
 * {@code verdicts.json} has it for scripts. One thread.
 */
public final class BenchReport {
    public static final String PAGE = "report.html";
    public static final String TEXT = "report.txt";
    public static final String MARKDOWN = "report.md";
    public static final String JSON = "verdicts.json";
    public static final List<String> FILES = List.of(PAGE, TEXT, MARKDOWN, JSON);

    private static final String UNKNOWN = "Nothing is known of the machine: no record of it lies beside the results.";
    private static final String FORKS = "Each pale point is a fork. The dots are their means.";
    private static final String INTERVALS = "In parentheses is the 95 % confidence interval.";
    private static final String METHOD = "A ratio is a trimmed geometric mean over the rounds, in each of which both "
            + "sides had a fork. " + INTERVALS + " After \"equal\" and \"can't tell\", above 1 is better. Verdicts "
            + "on variants have Holm's correction for their number.";
    /** More sentences would push the picture off the first screen. */
    private static final int MAX_LEADS = 2;
    /** With more sentences, the Markdown has only its table. */
    private static final int MAX_BRIEF_SENTENCES = 4;

    private final Findings findings;
    private final ExperimentResult answers;
    private final Results results;
    private final List<ChartData> charts;
    private final VariantSection variants;
    private final ScoreSection scores;
    private final Overview overview;
    private final List<Block> blocks = new ArrayList<>();
    private final Map<String, Drawing> plots = new LinkedHashMap<>();

    public static BenchReport write(Results results, Criteria criteria, Path directory) throws IOException {
        Findings findings = new Findings(results, criteria);
        BenchReport report = new BenchReport(findings, findings.answers(directory));
        report.writeFiles(directory);
        return report;
    }

    private BenchReport(Findings findings, ExperimentResult answers) {
        this.findings = findings;
        this.answers = answers;
        results = findings.results();
        charts = ChartData.of(results.scores());
        variants = new VariantSection(findings);
        scores = new ScoreSection(findings.groups(), charts, findings.labels());
        overview = new Overview(charts);

        summary();
        findings.verdicts().remarks().forEach(this::paragraph);
        busyMachine().ifPresent(blocks::add);
        blocks.add(new Block.Reasons(answers));
        variants.details().forEach(this::variants);
        if (!variants.isEmpty()) {
            command(List.of()).ifPresent(blocks::add);
        }
        charts.forEach(this::question);
        otherFigures();
        method();
    }

    public Findings findings() {
        return findings;
    }

    /** Returns the answers about variants. */
    public ExperimentResult answers() {
        return answers;
    }

    /** Returns the lines that a terminal shows before the answer: a busy machine, and other reasons for care. */
    public List<String> warnings() {
        Stream<String> busy = busyMachine().stream().map(warning -> TextRenderer.render(List.of(warning)));
        return Stream.concat(busy, findings.verdicts().remarks().stream()).toList();
    }

    /** Returns the answer for a terminal. The deciding sentence, or the count of verdicts, comes last. */
    public String answer() {
        if (!findings.hasVariants()) {
            return overview.sentences().stream().map(line -> line + "\n").collect(Collectors.joining())
                    + answers.text();
        }
        VerdictSummary summary = new VerdictSummary(findings.verdicts());
        List<Change> unspoken = findings.verdicts().changes().stream().filter(this::isWorthARow).toList();
        String table = unspoken.isEmpty() ? "" : VerdictSummary.table(unspoken).text();
        String uncounted = summary.uncountedLosses().map(line -> line + "\n").orElse("");
        String tally = findings.criteria().isGate() ? summary.tally() + "\n" : "";
        return table + uncounted + answers.text() + tally;
    }

    /** No sentence is about these: the figures of {@code --fail-on}, and large changes of allocation or parts. */
    private boolean isWorthARow(Change change) {
        if (change.counts()) {
            return !findings.criteria().failOn().isEmpty();
        }
        return change.isLarge() && (change.isAllocation() || change.key().description().isForeign());
    }

    private List<Block> brief() {
        VerdictSummary summary = new VerdictSummary(findings.verdicts());
        List<Block> brief = new ArrayList<>();
        boolean isGate = findings.criteria().isGate() && findings.hasVariants();
        brief.add(new Block.Heading(isGate ? summary.headline() + ": the variants against their references" : title()));
        if (isGate) {
            brief.add(new Block.Paragraph(summary.tally()));
        }
        List<String> sentences = findings.hasVariants() ? answers.sentences() : overview.sentences();
        if (sentences.size() <= MAX_BRIEF_SENTENCES) {
            sentences.forEach(sentence -> brief.add(new Block.Lead(sentence)));
        }
        if (!findings.verdicts().changes().isEmpty()) {
            brief.addAll(summary.briefTable(VerdictSummary::table));
        }
        brief.addAll(scores.briefTable());
        busyMachine().ifPresent(brief::add);
        List<String> notes = new ArrayList<>(findings.verdicts().remarks());
        notes.add(findings.verdicts().changes().isEmpty() ? ScoreSection.CAPTION : INTERVALS);
        origin().forEach(line -> notes.add(line.endsWith(".") ? line : line + "."));
        brief.add(new Block.Footnote(String.join(" ", notes)));
        command(List.of()).ifPresent(brief::add);
        return brief;
    }

    /** Returns the machine and the commit, or else the JVMs that the results name. */
    private List<String> origin() {
        Environment run = results.environment();
        return run == null ? jvms() : List.of("Measured at commit " + run.commit() + " on " + run.machine());
    }

    private List<String> jvms() {
        return results.scores().stream().flatMap(score -> JmhConditions.jvm(score.conditions()).stream()).distinct()
                .map(jvm -> "JVM: " + jvm).toList();
    }

    private String title() {
        if (!variants.isEmpty()) {
            return "The experiment";
        }
        return charts.isEmpty() ? "Benchmarks" : Overview.TITLE;
    }

    private void summary() {
        List<String> sentences = new ArrayList<>(answers.sentences());
        sentences.addAll(overview.sentences());
        boolean isBrief = sentences.size() <= MAX_LEADS;
        if (isBrief) {
            sentences.forEach(sentence -> blocks.add(new Block.Lead(sentence)));
        }
        if (!variants.isEmpty()) {
            if (findings.criteria().isGate()) {
                paragraph(new VerdictSummary(findings.verdicts()).tally());
            }
            plot("experiment", variants.ratios(), RatioLabel.CAPTION);
        }
        if (!overview.isEmpty()) {
            blocks.add(new Block.Plot(overview.plot(), Overview.CAPTION));
        }
        if (!isBrief) {
            sentences.forEach(this::paragraph);
        }
    }

    private void writeFiles(Path directory) throws IOException {
        Path pictures = Files.createDirectories(directory.resolve("plots"));
        for (Map.Entry<String, Drawing> plot : plots.entrySet()) {
            Files.writeString(pictures.resolve(plot.getKey() + ".svg"),
                    plot.getValue().svg(Drawing.Screen.WIDE).text());
        }
        if (!overview.isEmpty()) {
            Overview.write(overview.plot(), pictures);
        }
        linkFlameGraphs(directory.resolve(RunDirectory.FLAME_GRAPHS));
        Files.writeString(directory.resolve(TEXT), title() + "\n\n" + TextRenderer.render(blocks) + "\n");
        HtmlRenderer.render(title(), blocks).write(directory.resolve(PAGE));
        Files.writeString(directory.resolve(MARKDOWN), MarkdownRenderer.render(brief()));
        Files.writeString(directory.resolve(JSON), JsonRenderer.render(findings.verdicts()));
    }

    private Optional<Block> busyMachine() {
        String reasons = String.join(" ", results.disturbances());
        return reasons.isEmpty() ? Optional.empty() : Optional.of(new Block.Warning("A busy machine", reasons));
    }

    private void question(ChartData chart) {
        QuestionSection section = new QuestionSection(chart);
        heading(chart.question().heading());
        paragraph(section.sentence());
        plot(chart.question().id(), section.plot(), plots.isEmpty() ? FORKS : "");
        table(section.table());
        command(section.arguments()).ifPresent(blocks::add);
    }

    private void variants(VariantSection.Details details) {
        heading(details.heading());
        blocks.add(new Block.Plot(details.forks(), FORKS));
        table(details.table());
    }

    private void otherFigures() {
        if (!scores.hasRows() && scores.onlyNamed().isEmpty()) {
            return;
        }
        heading(plots.isEmpty() ? "All figures" : "Other figures");
        String caption = FORKS;
        for (DotPlot plot : scores.plots()) {
            plot("scores-" + (plots.size() + 1), plot, caption);
            caption = "";
        }
        if (scores.hasRows()) {
            table(scores.table());
            paragraph(ScoreSection.CAPTION);
        }
        if (!scores.onlyNamed().isEmpty()) {
            paragraph("The file of results also has " + String.join(", ", scores.onlyNamed()) + ".");
        }
    }

    private void method() {
        heading("How it was measured");
        if (findings.verdicts().changes().stream().anyMatch(change -> change.comparison().samples().isPaired())) {
            paragraph(METHOD);
        }
        if (results.environment() == null) {
            jvms().forEach(this::paragraph);
            paragraph(UNKNOWN);
        } else {
            results.environment().description().forEach(this::paragraph);
            results.environment().variantDescriptions().forEach(this::paragraph);
        }
    }

    /** Returns the user's own {@code bench run}, because only that has JMH's options, or else the given arguments. */
    private Optional<Block> command(List<String> selection) {
        List<String> own = results.environment() == null ? List.of() : results.environment().arguments();
        List<String> arguments = new ArrayList<>(own.indexOf("run") == 0 ? own : selection);
        // With the same --out, the command would overwrite this report.
        int out = arguments.indexOf("--out");
        if (out >= 0) {
            arguments.subList(out, out + 2).clear();
        }
        arguments.removeIf(argument -> argument.startsWith("--out="));
        String words = arguments.stream().map(CommandText::quoted).collect(Collectors.joining(" "));
        return words.isEmpty() ? Optional.empty() : Optional.of(new Block.ShellCommand("counter-bench/bench " + words));
    }

    private void linkFlameGraphs(Path graphs) throws IOException {
        if (Files.isDirectory(graphs)) {
            heading("Flame graphs");
            try (Stream<Path> files = Files.list(graphs)) {
                files.map(file -> file.getFileName().toString()).sorted()
                        .forEach(name -> blocks.add(new Block.Link(name, RunDirectory.FLAME_GRAPHS + "/" + name)));
            }
        }
    }

    private void heading(String heading) {
        blocks.add(new Block.Heading(heading));
    }

    private void paragraph(String paragraph) {
        blocks.add(new Block.Paragraph(paragraph));
    }

    private void plot(String id, Drawing plot, String caption) {
        plots.put(id, plot);
        blocks.add(new Block.Plot(plot, caption));
    }

    private void table(DataTable table) {
        blocks.add(new Block.Table(table));
        Block footnote = new Block.Footnote(ForkValues.FOOTNOTE);
        if (table.text().contains("†") && !blocks.contains(footnote)) {
            blocks.add(footnote);
        }
    }
}
