package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.Baselines;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.report.ChartData;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Lays out the answers to the report's questions. Each table has its head, and then its rows. Stateless. */
final class QuestionTable {
    private QuestionTable() {}

    static List<List<String>> ofBestBaselines(List<Score> scores) {
        return comparisons(scores, QuestionTable::againstBestBaseline);
    }

    static List<List<String>> ofOwnOptions(List<Score> scores) {
        return comparisons(scores, QuestionTable::againstOwnOptions);
    }

    static List<List<String>> ranges(ChartData chart) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(Cells.row("adds/µs", Stream.concat(chart.cases().stream(), Stream.of("rounds"))));
        chart.variants().forEach(variant -> rows.add(rangeRow(chart, variant)));
        return rows;
    }

    private static List<String> rangeRow(ChartData chart, String variant) {
        List<ForkValues> cells = chart.cases().stream().map(name -> chart.forks(variant, name)).toList();
        double[] rounds = cells.stream().filter(Objects::nonNull).mapToDouble(ForkValues::forks).toArray();
        Stream<String> ranges = cells.stream().map(forks -> Objects.toString(forks, ""));
        return Cells.row(variant, Stream.concat(ranges, Stream.of(new ForkValues(rounds).range())));
    }

    /** @param select picks the comparisons of a chart's case */
    private static List<List<String>> comparisons(List<Score> scores,
            BiFunction<ChartData, String, Stream<Comparison>> select) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("question", "ours divided by theirs", "against", "ours", "rounds"));
        for (ChartData chart : ChartData.of(scores)) {
            if (chart.question().equals(Questions.CHECKSUM)) {
                continue; // it has only some of the baselines, and the table of the sinks shows them
            }
            String ours = chart.question().baselines().ours();
            for (String caseName : chart.mainCases()) {
                select.apply(chart, caseName).filter(comparison -> comparison.variant().name().equals(ours))
                        .forEach(comparison -> rows.add(comparisonRow(chart, caseName, comparison)));
            }
        }
        return rows;
    }

    private static Stream<Comparison> againstBestBaseline(ChartData chart, String caseName) {
        return chart.againstBest(caseName).filter(best -> !Baselines.isOwnOption(best.reference().name())).stream();
    }

    private static Stream<Comparison> againstOwnOptions(ChartData chart, String caseName) {
        return chart.comparisons(caseName).stream().filter(one -> Baselines.isOwnOption(one.reference().name()));
    }

    private static List<String> comparisonRow(ChartData chart, String caseName, Comparison comparison) {
        String question = chart.question().heading();
        if (!caseName.isEmpty()) {
            question += ": " + caseName;
        }
        int rounds = Math.min(comparison.variant().values().forks(), comparison.reference().values().forks());
        String ratio = RatioLabel.ofOurs(comparison).after("");
        return Cells.row(question, Stream.of(ratio, "`" + comparison.reference().name() + "`",
                comparison.variant().values() + " " + chart.unit(), rounds));
    }
}
