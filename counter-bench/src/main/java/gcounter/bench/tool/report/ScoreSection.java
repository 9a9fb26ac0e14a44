package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Case;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.report.Block;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.ForkPlots;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Presents the figures that no comparison shows: those of other people's benchmarks, and the rest of ours. */
final class ScoreSection {
    static final String CAPTION = "A score covers all iterations of all forks. Its error is half of a confidence"
            + " interval: JMH writes 99.9 % over the iterations, and bench 95 % over the forks. The range is that of"
            + " the forks. A count is the mean of the iterations.";

    private final List<Row> rows = new ArrayList<>();
    private final Set<String> onlyNamed = new TreeSet<>();
    private final boolean isDetailed;

    /** @param label names the score */
    private record Row(String label, Score score, String name) {
        Figure figure() {
            return score.figure(name);
        }

        boolean isMain() {
            return name.equals(score.decisive());
        }
    }

    /** For our benchmarks and for very many, it only names the figures that JMH and profilers add. */
    ScoreSection(ComparedResults compared, List<ChartData> charts) {
        isDetailed = compared.scores().size() <= ComparisonReport.MAX_DETAILED;
        for (Case<Score> one : compared.cases()) {
            for (Score score : one.measurements()) {
                for (String figure : remainingFigures(one, score, charts)) {
                    boolean isKnown = figure.equals(score.decisive()) || score.described().contains(figure);
                    if (isKnown || (isDetailed && score.key().description().isForeign())) {
                        rows.add(new Row(label(compared, one, score, charts), score, figure));
                    } else {
                        onlyNamed.add(figure);
                    }
                }
            }
        }
    }

    /** A question's command has all parameters of its scores, so the table needs only those that tell them apart. */
    private static String label(ComparedResults compared, Case<Score> one, Score score, List<ChartData> charts) {
        if (charts.stream().noneMatch(chart -> chart.scores().contains(score))) {
            return compared.labels().of(one, score);
        }
        List<Score> siblings = compared.scores().stream()
                .filter(other -> other.key().benchmark().equals(score.key().benchmark())).toList();
        List<Coordinate> constant = score.key().params().keySet().stream()
                .filter(param -> siblings.stream().allMatch(other -> other.param(param).equals(score.param(param))))
                .map(ResultKey::parameter).toList();
        return compared.labels().of(score.coordinates().without(constant));
    }

    private static Set<String> remainingFigures(Case<Score> one, Score score, List<ChartData> charts) {
        Set<String> figures = new LinkedHashSet<>(score.counted());
        score.figures().keySet().stream().filter(score::has).forEach(figures::add);
        figures.removeIf(figure -> charts.stream().anyMatch(chart -> chart.shows(score, figure)));
        if (one.hasVariants() && one.measurements().size() > 1) {
            score.counted().forEach(figures::remove);
            score.shown().forEach(figures::remove);
        }
        if (!score.allocation().isEmpty()) {
            figures.remove(Score.ALLOCATION);
        }
        return figures;
    }

    boolean hasRows() {
        return !rows.isEmpty();
    }

    Set<String> onlyNamed() {
        return onlyNamed;
    }

    /** Returns a plot of the forks for each class of benchmarks and unit, with the main figure of each score. */
    Collection<DotPlot> plots() {
        Map<String, DotPlot> plots = new LinkedHashMap<>();
        for (Row row : rows) {
            if (isDetailed && row.isMain() && row.figure().forks().forks() > 0) {
                String label = row.label;
                String owner = label.substring(0, Math.max(0, label.split(" ", 2)[0].lastIndexOf('.')));
                Quantity quantity = row.score.quantity(row.name);
                String title = ForkPlots.title(owner + ": " + quantity.name(), row.figure().unitText(), quantity);
                String shortLabel = owner.isEmpty() ? label : label.substring(owner.length() + 1);
                plots.computeIfAbsent(title, DotPlot::ofValues)
                        .add("", ForkPlots.row(row.figure().forks(), shortLabel, "blue"));
            }
        }
        return plots.values();
    }

    DataTable table() {
        return table(rows.stream());
    }

    private DataTable table(Stream<Row> shown) {
        List<String> head = List.of("benchmark", "#score", "unit", "#error", "#range", "#forks", "#bytes/op");
        return new DataTable(head, shown.map(this::cells).toList()).withoutEmptyColumns();
    }

    /** Returns a short table with the main figure of each score. */
    List<Block> briefTable(int room) {
        List<Row> main = rows.stream().filter(Row::isMain).toList();
        if (main.isEmpty()) {
            return List.of();
        }
        DataTable table = table(main.stream().limit(room));
        List<Block> blocks = new ArrayList<>(ForkPlots.withFootnote(table));
        if (main.size() > room) {
            blocks.add(new Block.Paragraph("Scores left out: " + (main.size() - room) + "; --all lists them."));
        }
        return blocks;
    }

    private List<?> cells(Row row) {
        Figure figure = row.figure();
        String label = (row.label + " " + row.score.label(row.name)).strip();
        String error = Double.isFinite(figure.error()) ? "± " + Numbers.format(figure.error()) : "";
        return List.of(label, Numbers.format(figure.score()), figure.unitText(), error,
                figure.forks(), figure.forks().forks(), row.isMain() ? row.score.allocation() : "");
    }
}
