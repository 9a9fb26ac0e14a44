package gcounter.lab.report;

import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.document.plot.LinePlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plot and the table that a report shows under the heading of one {@link Section}.
 *
 * <p>For example, {@code --by impl} compares {@code new} with {@code old} at three sizes. That is one section with
 * three cases, and {@code size} is its scale. The plot has a line for {@code old} and one for {@code new}, over the
 * sizes. The table has a row for each figure, size and variant, and starts like this:
 *
 * <pre>
 * quantity  size  impl  against  ratio                          mean  unit         range  forks
 * speed       10  old                                            100  ops/s    99 to 101      6
 * speed       10  new   old      1.20× (1.18 to 1.22), better    120  ops/s   119 to 121      6
 * speed      100  old                                             10  ops/s  9.9 to 10.1      6
 * </pre>
 *
 * <p>With a single size, there is no scale. The table then lacks that column, and the plot has a row for each variant,
 * with a dot for each fork. Immutable.
 */
final class SectionDetails {
    private final Section section;
    private final Case<?> first;

    SectionDetails(Section section) {
        this.section = section;
        this.first = section.cases().getFirst();
    }

    /** Draws the decisive figure: a line for each variant along a scale, and otherwise a row. */
    Block plot() {
        Finding decisive = section.findings().getFirst();
        String figure = decisive.figure();
        String unit = decisive.unit();
        Comparison comparison = decisive.comparison();
        String title = ForkPlots.title(comparison.noun(), Figure.unitText(unit), comparison.quantity());
        return new Block.Plot(section.hasScale() ? lines(title, figure, unit) : dots(title, figure, unit),
                ForkPlots.CAPTION);
    }

    private Drawing lines(String title, String figure, String unit) {
        LinePlot plot = new LinePlot(title + ", by " + section.scale().name(),
                section.cases().stream().map(section::step).toList());
        List<String> variants = section.cases().stream().flatMap(one -> one.measurements().stream())
                .map(first.axis()::valueOf).distinct().toList();
        for (String variant : variants) {
            List<List<Double>> points = section.cases().stream()
                    .map(one -> one.find(variant).map(found -> forks(found, figure, unit).points()).orElse(List.of()))
                    .toList();
            plot.add(first.axis().describe(variant), ForkPlots.color(variants.indexOf(variant)), points);
        }
        return plot;
    }

    private Drawing dots(String title, String figure, String unit) {
        DotPlot plot = DotPlot.ofValues(title);
        for (Measurement measurement : first.measurements()) {
            ForkValues forks = forks(measurement, figure, unit);
            if (forks.forks() > 0) {
                String color = measurement.equals(first.first()) ? "slate" : "blue";
                plot.add("", ForkPlots.row(forks, name(measurement), color));
            }
        }
        return plot;
    }

    private static ForkValues forks(Measurement measurement, String figure, String unit) {
        return measurement.figure(figure).in(unit).orElse(Figure.NONE).forks();
    }

    private String name(Measurement measurement) {
        return first.axis().describe(first.axis().valueOf(measurement));
    }

    DataTable table() {
        Map<String, Finding> byFigure = new LinkedHashMap<>();
        section.findings().forEach(finding -> byFigure.putIfAbsent(finding.figure(), finding));
        List<List<?>> rows = new ArrayList<>();
        for (Finding example : byFigure.values()) {
            for (Case<?> one : section.cases()) {
                one.measurements().stream().filter(measurement -> measurement.figure(example.figure()).isMeasured())
                        .forEach(measurement -> rows.add(row(one, measurement, example)));
            }
        }
        List<String> head = List.of("quantity", section.hasScale() ? "#" + section.scale().name() : "",
                first.axis().coordinates().getFirst().name(), "against", "ratio", "#mean", "unit", "#range", "#forks",
                ForkPlots.SHARED_MEANS);
        return new DataTable(head, rows).withoutEmptyColumns();
    }

    /**
     * Returns the row of one variant in one case. A reference has no ratio.
     *
     * @param example any finding on the row's figure, which gives its name and unit
     */
    private List<?> row(Case<?> one, Measurement measurement, Finding example) {
        String name = name(measurement);
        Optional<Finding> finding = section.findings().stream()
                .filter(each -> each.figure().equals(example.figure()) && each.pair().inCase().equals(one))
                .filter(each -> each.pair().variant().name().equals(name)).findFirst();
        Figure own = measurement.figure(example.figure());
        Figure figure = own.in(example.unit()).orElse(own);
        return List.of(example.comparison().noun(), section.step(one), name,
                finding.map(found -> found.pair().reference().name()).orElse(""),
                finding.<Object>map(found -> RatioLabel.of(found).cell()).orElse(""),
                Numbers.format(figure.score()), figure.unitText(), figure.forks(), figure.forks().forks(),
                finding.map(Finding::comparison).filter(Comparison::hasBothSides).map(ForkPlots::sharedMeans)
                        .orElse(""));
    }
}
