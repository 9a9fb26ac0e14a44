package gcounter.bench.report;

import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Drawing;
import gcounter.maelstrom.plot.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Presents an experiment: each variant of the node against its baseline, in every figure that was measured. */
final class VariantSection {
    private final String param;
    private final DotPlot ratios = DotPlot.ofRatios("The variants against their baselines", Double.POSITIVE_INFINITY);
    private final List<Details> details = new ArrayList<>();

    /** The forks and the table of one benchmark. */
    record Details(String heading, Drawing forks, DataTable table) {}

    /** @param scores those of a run with variants */
    VariantSection(List<Score> scores) {
        this.param = ScoreGroup.variantsOf(scores);
        ScoreGroup.of(scores).forEach(this::add);
    }

    private void add(ScoreGroup comparison) {
        Score first = comparison.first();
        String heading = first.keyWithout(param);
        String decisive = comparison.decisive(first);
        DotPlot plot = DotPlot.ofValues(first.quantity(decisive).name() + " in " + first.unit(decisive));
        List<List<?>> rows = new ArrayList<>();
        for (String figure : Stream.concat(Stream.of(decisive), first.compared().stream()).distinct().toList()) {
            for (Score score : comparison.scores()) {
                ForkValues forks = score.in(first.unit()).values(figure);
                if (forks == null) {
                    continue;
                }
                String name = comparison.name(score);
                Optional<Pair> pair = pair(comparison, score, figure);
                pair.ifPresent(one -> ratios.add(one.variant() + " against " + one.baseline() + ": " + heading,
                        one.advantage().row(one.quantity().name())));
                if (figure.equals(decisive)) {
                    plot.add("", forks.row(name, pair.isPresent() ? "blue" : "slate"));
                }
                rows.add(List.of(first.quantity(figure).name(), name, pair.map(Pair::baseline).orElse(""),
                        pair.<Object>map(one -> one.advantage().cell()).orElse(""), Numbers.format(forks.mean()),
                        first.unit(figure), forks, forks.forks(), score.allocation()));
            }
        }
        details.add(new Details(heading, plot, new DataTable(List.of("figure", param, "against", "it is", "#mean",
                "unit", "#range", "#forks", "#bytes/op"), rows).withoutEmptyColumns()));
    }

    private Optional<Pair> pair(ScoreGroup comparison, Score score, String figure) {
        return Optional.of(score).filter(one -> !one.equals(comparison.first())).map(comparison::reference)
                .filter(baseline -> baseline.values(figure) != null)
                .map(baseline -> new Pair(comparison.name(score), score.in(baseline.unit()).values(figure),
                        comparison.name(baseline), baseline.values(figure), score.quantity(figure)));
    }

    Drawing ratios() {
        return ratios;
    }

    List<Details> details() {
        return details;
    }
}
