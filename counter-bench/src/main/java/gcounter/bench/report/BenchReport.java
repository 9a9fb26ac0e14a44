package gcounter.bench.report;

import gcounter.bench.experiment.ExperimentResult;
import gcounter.bench.experiment.Explanation;
import gcounter.bench.results.Figure;
import gcounter.bench.results.Labels;
import gcounter.bench.results.Results;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.cli.CommandText;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.Drawing;
import gcounter.maelstrom.plot.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the report on a run: the self-contained {@code report.html}, {@code report.txt}, and each picture in
 * {@code plots}. The answer comes first, then the details, then the method. One thread.
 */
public final class BenchReport {
    private static final String UNKNOWN = "Nothing is known of the machine: no record of it lies beside the results.";
    private static final String FORKS = "Each pale point is a fork. The dots are their means.";
    private static final String METHOD = "Variants run in rounds, with one fork of each in a round. A ratio is the "
            + "trimmed geometric mean over the rounds, with its 95 % confidence interval in parentheses. After "
            + "\"equal\" and \"can't tell\", above 1 is better.";

    private static final String SCORES = "A score covers all iterations of all forks. The range is that of the forks.";
    /** More sentences would push the picture off the first screen. */
    private static final int MAX_LEADS = 2;

    private final Results results;
    private final Labels labels;
    private final List<ChartData> charts;
    private final VariantSection variants;
    private final Overview overview;
    private final List<Block> blocks = new ArrayList<>();
    private final Map<String, Drawing> plots = new LinkedHashMap<>();

    /** Writes the report, and returns its answers about variants. */
    public static ExperimentResult write(Results results, Path directory) throws IOException {
        ExperimentResult answers = results.answers(directory);
        new BenchReport(results, answers).writeFiles(directory);
        return answers;
    }

    private BenchReport(Results results, ExperimentResult answers) {
        this.results = results;
        List<ScoreGroup> groups = ScoreGroup.of(results.scores());
        labels = new Labels(results.scores());
        charts = ChartData.of(results.scores());
        variants = new VariantSection(groups, labels);
        overview = new Overview(charts);

        summary(answers);
        groups.stream().flatMap(group -> group.differentConditions().stream()).distinct().forEach(this::paragraph);
        warnIfBusy();
        blocks.add(new Block.Reasons(answers));
        variants.details().forEach(this::variants);
        if (!variants.isEmpty()) {
            command(List.of());
        }
        charts.forEach(this::question);
        otherFigures(groups);
        method();
    }

    private String title() {
        if (!variants.isEmpty()) {
            return "The experiment";
        }
        return charts.isEmpty() ? "Benchmarks" : Overview.TITLE;
    }

    private void summary(ExperimentResult answers) {
        List<String> sentences = new ArrayList<>(answers.sentences());
        sentences.addAll(overview.sentences());
        boolean isBrief = sentences.size() <= MAX_LEADS;
        if (isBrief) {
            sentences.forEach(sentence -> blocks.add(new Block.Lead(sentence)));
        }
        if (!variants.isEmpty()) {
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
        linkFlameGraphs(directory.resolve(Explanation.DIRECTORY));
        Files.writeString(directory.resolve("report.txt"), title() + "\n\n" + TextRenderer.render(blocks) + "\n");
        HtmlRenderer.render(title(), blocks).write(directory.resolve("report.html"));
    }

    private void warnIfBusy() {
        if (results.environment() != null && !results.environment().disturbances().isEmpty()) {
            String reasons = String.join(" ", results.environment().disturbances());
            blocks.add(new Block.Warning("A busy machine", reasons));
        }
    }

    private void question(ChartData chart) {
        QuestionSection section = new QuestionSection(chart);
        heading(chart.question().heading());
        paragraph(section.sentence());
        plot(chart.question().id(), section.plot(), plots.isEmpty() ? FORKS : "");
        table(section.table());
        command(section.arguments());
    }

    private void variants(VariantSection.Details details) {
        heading(details.heading());
        blocks.add(new Block.Plot(details.forks(), FORKS));
        table(details.table());
    }

    /** Lists the figures that no section has. For our benchmarks, it only names those that JMH and profilers add. */
    private void otherFigures(List<ScoreGroup> groups) {
        List<List<?>> rows = new ArrayList<>();
        Set<String> named = new TreeSet<>();
        for (ScoreGroup group : groups) {
            for (Score score : group.scores()) {
                for (String figure : remainingFigures(group, score)) {
                    boolean isMain = figure.equals(score.decisive()) || score.described().contains(figure);
                    if (isMain || score.key().description().isForeign()) {
                        rows.add(row(score, figure));
                    } else {
                        named.add(figure);
                    }
                }
            }
        }
        if (rows.isEmpty() && named.isEmpty()) {
            return;
        }
        heading(plots.isEmpty() ? "All figures" : "Other figures");
        if (!rows.isEmpty()) {
            table(new DataTable(List.of("benchmark", "#score", "unit", "#range", "#forks", "#bytes/op"), rows)
                    .withoutEmptyColumns());
            paragraph(SCORES);
        }
        if (!named.isEmpty()) {
            paragraph("The file of results also has " + String.join(", ", named) + ".");
        }
    }

    private Set<String> remainingFigures(ScoreGroup group, Score score) {
        Set<String> figures = new LinkedHashSet<>(score.judged());
        figures.addAll(score.figures().keySet());
        figures.removeIf(figure -> charts.stream().anyMatch(chart -> chart.shows(score, figure)));
        if (group.hasVariants()) {
            score.described().forEach(figures::remove);
        }
        if (!score.allocation().isEmpty()) {
            figures.remove(Score.ALLOCATION);
        }
        return figures;
    }

    private List<?> row(Score score, String name) {
        Figure figure = score.figure(name);
        String allocation = name.equals(score.decisive()) ? score.allocation() : "";
        return List.of(labels.of(score, name), Numbers.format(figure.score()), figure.unitText(), figure.forks(),
                figure.forks().forks(), allocation);
    }

    private void method() {
        heading("How it was measured");
        if (!plots.isEmpty()) {
            paragraph(METHOD);
        }
        (results.environment() == null ? List.of(UNKNOWN) : results.environment().description())
                .forEach(this::paragraph);
    }

    /** Shows the user's own {@code bench run}, because only that has JMH's options, or else the given arguments. */
    private void command(List<String> selection) {
        List<String> own = results.environment() == null ? List.of() : results.environment().arguments();
        List<String> arguments = new ArrayList<>(own.indexOf("run") == 0 ? own : selection);
        // With the same --out, the command would overwrite this report.
        int out = arguments.indexOf("--out");
        if (out >= 0) {
            arguments.subList(out, out + 2).clear();
        }
        arguments.removeIf(argument -> argument.startsWith("--out="));
        if (!arguments.isEmpty()) {
            String command = "counter-bench/bench "
                    + arguments.stream().map(CommandText::quoted).collect(Collectors.joining(" "));
            blocks.add(new Block.ShellCommand(command));
        }
    }

    private void linkFlameGraphs(Path graphs) throws IOException {
        if (Files.isDirectory(graphs)) {
            heading("Flame graphs");
            try (Stream<Path> files = Files.list(graphs)) {
                files.map(file -> file.getFileName().toString()).sorted()
                        .forEach(name -> blocks.add(new Block.Link(name, Explanation.DIRECTORY + "/" + name)));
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
