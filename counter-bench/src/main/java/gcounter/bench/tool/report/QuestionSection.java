package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.document.plot.LinePlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.Block;
import gcounter.lab.report.ForkPlots;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents the answer to one question as sentences, a plot, a table and the command that measures it again. */
record QuestionSection(ChartData data) {
    private static final String JMH_ALLOCATION = "With 64 adds in an operation, a few bytes/op are mostly JMH's own"
            + " allocation in each iteration. They grow when the iterations get shorter.";

    /** Returns sentences on the leading baselines, and on the best one if it is another. */
    List<String> sentences() {
        String caseName = data.headline();
        Set<String> baselines = new LinkedHashSet<>(data.question().leadingBaselines());
        data.againstBest(caseName).ifPresent(best -> baselines.add(best.reference().name()));
        List<String> sentences = new ArrayList<>();
        for (String baseline : baselines) {
            data.comparison(baseline, caseName).ifPresent(comparison -> {
                sentences.add(data.label(comparison).line(data.title(caseName)));
                sentences.addAll(comparison.outliers());
            });
        }
        if (sentences.isEmpty()) {
            sentences.add("There is nothing to compare " + data.subject() + " with in these results.");
        }
        return sentences;
    }

    /** Returns the footnote on the bytes of bursts. Single adds are so many that JMH's share rounds to 0. */
    Optional<Block> allocationNote() {
        boolean hasBytes = data.scores().stream()
                .anyMatch(score -> score.param("burst").equals("64") && !score.allocation().isEmpty());
        return hasBytes ? Optional.of(new Block.Footnote(JMH_ALLOCATION)) : Optional.empty();
    }

    private String noun() {
        return data.question().figures().size() > 1 ? "latency" : data.quantity(data.headline()).name();
    }

    Drawing plot() {
        String title = ForkPlots.title(noun(), data.unit(), data.quantity(data.headline()));
        return data.hasSteps() ? lines(title) : dots(title);
    }

    private Drawing lines(String title) {
        LinePlot plot = new LinePlot(title, data.cases());
        for (String variant : data.variants()) {
            plot.add(variant, color(variant), data.cases().stream().map(name -> data.forks(variant, name))
                    .map(forks -> forks == null ? List.<Double>of() : forks.points()).toList());
        }
        return plot;
    }

    private Drawing dots(String title) {
        DotPlot plot = DotPlot.ofValues(title);
        forEachCell((variant, caseName) -> plot.add(data.cases().size() > 1 ? caseName : "",
                ForkPlots.row(data.forks(variant, caseName), variant, color(variant))));
        return plot;
    }

    /** A usual baseline keeps its colour in every plot, whichever others were measured. */
    private String color(String variant) {
        List<String> order = Stream.of(List.of(data.subject()), data.question().baselines().names(), data.variants())
                .flatMap(List::stream).distinct().toList();
        return ForkPlots.color(order.indexOf(variant));
    }

    DataTable table() {
        List<List<?>> rows = new ArrayList<>();
        forEachCell((variant, caseName) -> {
            ForkValues forks = data.forks(variant, caseName);
            Optional<Comparison> comparison = data.comparison(variant, caseName);
            Object verdict = comparison.<Object>map(pair -> data.label(pair).cell()).orElse("");
            rows.add(List.of(caseName, variant, verdict, Numbers.format(forks.mean()), forks, forks.forks(),
                    data.score(variant, caseName).allocation(),
                    comparison.map(ForkPlots::sharedMeans).orElse("")));
        });
        // A leading # makes DataTable align a column as numbers. It is not printed.
        return new DataTable(List.of("case", "side", data.subject() + " against it: " + noun(),
                "#mean " + data.unit(), "#range", "#forks", "#bytes/op", ForkPlots.SHARED_MEANS), rows)
                .withoutEmptyColumns();
    }

    private void forEachCell(BiConsumer<String, String> action) {
        for (String caseName : data.cases()) {
            data.variants().stream().filter(variant -> data.score(variant, caseName) != null)
                    .forEach(variant -> action.accept(variant, caseName));
        }
    }

    /** The arguments of {@code bench} that select these benchmarks and parameters. */
    List<String> arguments() {
        List<String> names = data.scores().stream().map(score -> score.key().name()).distinct().toList();
        List<String> arguments = new ArrayList<>(List.of("run", names.size() > 1 ? data.question().benchmark().name()
                : names.getFirst().replaceFirst("1$", "1\\$"))); // handlers1 would also match handlers16
        List<String> params = data.scores().stream().flatMap(score -> score.key().params().keySet().stream())
                .distinct().toList();
        for (String param : params) {
            Stream<Score> having = data.scores().stream()
                    .filter(score -> !param.equals(ResultKey.OPTIONS) || !score.key().isBaselineNode());
            arguments.addAll(List.of("-p", having.map(score -> score.param(param)).distinct()
                    .collect(Collectors.joining(",", param + "=", ""))));
        }
        if (data.question().cases().only().containsKey("mode")) {
            arguments.addAll(List.of("-bm", data.question().cases().only().get("mode")));
        }
        return arguments;
    }
}
