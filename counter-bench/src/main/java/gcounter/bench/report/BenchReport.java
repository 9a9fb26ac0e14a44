package gcounter.bench.report;

import gcounter.bench.experiment.ExperimentResult;
import gcounter.bench.experiment.Explanation;
import gcounter.bench.results.Results;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.cli.CommandText;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.Drawing;
import gcounter.maelstrom.plot.Html;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.plot.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private final Results results;
    private final Page page;
    private final StringBuilder text = new StringBuilder();
    private final Map<String, Drawing> plots = new LinkedHashMap<>();
    private final Overview overview;

    public static void write(Results results, Path directory) throws IOException {
        new BenchReport(results, results.answers(directory)).writeFiles(directory);
    }

    private BenchReport(Results results, ExperimentResult answers) {
        this.results = results;
        boolean hasVariants = !ScoreGroup.variantsOf(results.scores()).isEmpty();
        List<ChartData> charts = hasVariants ? List.of() : ChartData.of(results.scores());
        VariantSection variants = new VariantSection(hasVariants ? results.scores() : List.of());
        overview = new Overview(charts);
        List<String> sentences = hasVariants ? answers.sentences() : overview.sentences();
        String title = hasVariants ? "The experiment" : charts.isEmpty() ? "Benchmarks" : Overview.TITLE;
        page = new Page(title);
        text.append(title).append("\n\n");
        sentences.forEach(sentence -> text.append(sentence).append('\n'));
        boolean isBrief = sentences.size() <= 2; // more would push the picture off the first screen
        if (isBrief) {
            sentences.forEach(page::lead);
        }
        if (hasVariants) {
            plot("experiment", variants.ratios(), Advantage.CAPTION);
        } else if (!overview.isEmpty()) {
            page.drawing(overview.plot(), Overview.CAPTION);
        }
        if (!isBrief) {
            sentences.forEach(page::paragraph);
        }
        warnIfBusy();
        answers.explainOn(page);
        answers.explanations().forEach(why -> text.append('\n').append(why.text()).append('\n'));
        charts.forEach(this::question);
        variants.details().forEach(this::variants);
        if (hasVariants) {
            command(List.of());
        } else {
            others(results.scores().stream().filter(score -> charts.stream().noneMatch(chart -> chart.has(score))));
        }
        method();
    }

    private void writeFiles(Path directory) throws IOException {
        Path pictures = Files.createDirectories(directory.resolve("plots"));
        for (Map.Entry<String, Drawing> plot : plots.entrySet()) {
            Files.writeString(pictures.resolve(plot.getKey() + ".svg"),
                    plot.getValue().svg(Drawing.Screen.WIDE).text());
        }
        if (!overview.isEmpty()) {
            overview.writePlots(pictures);
        }
        linkFlameGraphs(directory.resolve(Explanation.DIRECTORY));
        Files.writeString(directory.resolve("report.txt"), text);
        page.write(directory.resolve("report.html"));
    }

    private void warnIfBusy() {
        if (results.environment() != null && !results.environment().disturbances().isEmpty()) {
            String reasons = String.join(" ", results.environment().disturbances());
            page.verdict("unknown", "A busy machine: take the figures with care", reasons);
            text.append("A busy machine: ").append(reasons).append('\n');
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
        page.drawing(details.forks(), FORKS);
        table(details.table());
    }

    /** Lists the scores that belong to no question. */
    private void others(Stream<Score> scores) {
        List<List<?>> rows = new ArrayList<>();
        scores.forEach(score -> score.compared().forEach(figure -> {
            ForkValues forks = score.values(figure);
            rows.add(List.of(score.key(figure, results.scores()), Numbers.format(forks.mean()), score.unit(figure),
                    forks, forks.forks(), score.allocation()));
        }));
        if (!rows.isEmpty()) {
            heading(plots.isEmpty() ? "All figures" : "Other figures");
            table(new DataTable(List.of("benchmark", "#mean", "unit", "#range", "#forks", "#bytes/op"), rows)
                    .withoutEmptyColumns());
        }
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
            page.listing(command);
            text.append("$ ").append(command).append('\n');
        }
    }

    private void linkFlameGraphs(Path graphs) throws IOException {
        if (Files.isDirectory(graphs)) {
            page.section("Flame graphs");
            try (Stream<Path> files = Files.list(graphs)) {
                files.map(file -> file.getFileName().toString()).sorted().forEach(name -> page.html(
                        Html.of("<p><a href=\"%s\">%s</a></p>", Html.link(Explanation.DIRECTORY + "/" + name), name)));
            }
        }
    }

    private void heading(String heading) {
        page.section(heading);
        text.append("\n## ").append(heading).append('\n');
    }

    private void paragraph(String paragraph) {
        page.paragraph(paragraph);
        text.append(paragraph).append('\n');
    }

    private void plot(String id, Drawing plot, String caption) {
        plots.put(id, plot);
        page.drawing(plot, caption);
    }

    private void table(DataTable table) {
        boolean needsFootnote = text.indexOf("†") < 0 && table.text().contains("†");
        page.table(table);
        text.append('\n').append(table.text()).append('\n');
        if (needsFootnote) {
            page.html(Html.of("<p><small>%s</small></p>", ForkValues.FOOTNOTE));
            text.append(ForkValues.FOOTNOTE).append('\n');
        }
    }
}
