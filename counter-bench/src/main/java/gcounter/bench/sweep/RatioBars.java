package gcounter.bench.sweep;

import gcounter.bench.experiment.Ratio;
import gcounter.maelstrom.plot.Bars;
import gcounter.maelstrom.plot.Html;
import gcounter.maelstrom.plot.Numbers;
import java.util.List;

/**
 * Draws how the series of a sweep compare at one rate. Each figure has a bar for each series, which is as long
 * as its ratio to the first series, with the ratio's interval. Stateless.
 */
final class RatioBars {
    /** Longer ones are cut off, because otherwise one wide interval would make all other bars short. */
    private static final double LONGEST = 2.5;

    private RatioBars() {
    }

    /** @param differences comparisons with the same reference */
    static Html of(List<SeriesComparison> differences) {
        Bars bars = new Bars("In comparison with " + differences.get(0).first(), "bars are ratios, thin lines their "
                + "95 % confidence intervals; behind them, the median and the ratio", false);
        for (SweepFigure measure : SweepFigure.values()) {
            double first = differences.get(0).reference().median(measure);
            if (first > 0) {
                bars.group(measure.figure().heading() + (measure.quantity().moreIsBetter() ? ", more is better"
                        : ", less is better"));
                bars.bar(differences.get(0).first(), "slate", measure.figure().text(first), 1, 1, 1);
                for (SeriesComparison difference : differences) {
                    bar(bars, measure, difference);
                }
            }
        }
        return bars.svg();
    }

    private static void bar(Bars bars, SweepFigure measure, SeriesComparison difference) {
        Ratio ratio = difference.ratios().get(measure);
        if (ratio.rounds() > 0) {
            double median = difference.step().median(measure);
            double low = ratio.rounds() > 1 ? ratio.low() : ratio.value();
            double high = ratio.rounds() > 1 ? ratio.high() : ratio.value();
            bars.bar(difference.label(), "blue",
                    measure.figure().text(median) + ", " + Numbers.format(ratio.value()) + " times",
                    Math.min(low, LONGEST), Math.min(ratio.value(), LONGEST), Math.min(high, LONGEST));
        }
    }
}
