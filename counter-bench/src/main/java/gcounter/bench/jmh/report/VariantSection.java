package gcounter.bench.jmh.report;

import gcounter.bench.jmh.results.Figure;
import gcounter.bench.jmh.results.Findings;
import gcounter.bench.jmh.results.Score;
import gcounter.bench.jmh.results.ScoreGroup;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Standard;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.List;

/** Presents an experiment: each variant against its reference, in every figure that was measured. */
final class VariantSection {
    private final DotPlot ratios = DotPlot.ofRatios("The variants against their baselines", Double.POSITIVE_INFINITY);
    private final List<Details> details = new ArrayList<>();
    private final Standard standard;

    /** The forks and the table of one benchmark. */
    record Details(String heading, Drawing forks, DataTable table) {}

    /** Takes the groups that have variants. */
    VariantSection(Findings findings) {
        standard = findings.verdicts().standard();
        findings.groups().stream().filter(ScoreGroup::hasVariants)
                .forEach(group -> add(group, findings.labels().of(group)));
    }

    private void add(ScoreGroup group, String heading) {
        List<String> figures = group.scores().stream().flatMap(score -> score.compared().stream()).distinct()
                .filter(figure -> !figure.equals(Score.ALLOCATION)).toList();
        List<List<?>> rows = new ArrayList<>();
        for (String figure : figures) {
            for (Score score : group.scores()) {
                if (score.has(figure)) {
                    rows.add(addRow(group, score, figure, heading));
                }
            }
        }
        List<String> head = List.of("figure", group.param(), "against", "it is", "#mean", "unit", "#range", "#forks",
                "#bytes/op", QuestionSection.SHARED_MEANS);
        details.add(new Details(heading, forks(group), new DataTable(head, rows).withoutEmptyColumns()));
    }

    /** Adds a score's ratio to the plot, and returns its row in the table. */
    private List<?> addRow(ScoreGroup group, Score score, String name, String heading) {
        String quantity = score.quantity(name).name();
        String against = "";
        Object verdict = "";
        String sharedMeans = "";
        Score reference = group.reference(score);
        if (!score.equals(reference) && reference.has(name)) {
            Comparison comparison = group.compare(score, reference, name).judgedBy(standard);
            RatioLabel label = RatioLabel.of(comparison);
            sharedMeans = QuestionSection.sharedMeans(comparison);
            against = group.name(reference);
            verdict = label.cell();
            ratios.add(group.name(score) + " against " + against + ": " + heading, label.row(quantity));
        }
        Figure own = score.figure(name);
        Figure figure = own.in(group.first().figure(name).unit()).orElse(own);
        return List.of(quantity, group.name(score), against, verdict, Numbers.format(figure.score()),
                figure.unitText(), figure.forks(), figure.forks().forks(), score.allocation(), sharedMeans);
    }

    private static Drawing forks(ScoreGroup group) {
        Score first = group.first();
        String decisive = first.decisive();
        Figure figure = first.figure(decisive);
        DotPlot plot = DotPlot.ofValues(first.quantity(decisive).name() + " in " + figure.unitText());
        for (Score score : group.scores()) {
            ForkValues forks = score.valuesIn(decisive, figure.unit());
            if (forks.forks() > 0) {
                String color = score.equals(first) ? "slate" : "blue";
                plot.add("", QuestionSection.row(forks, group.name(score), color));
            }
        }
        return plot;
    }

    boolean isEmpty() {
        return details.isEmpty();
    }

    Drawing ratios() {
        return ratios;
    }

    List<Details> details() {
        return details;
    }
}
