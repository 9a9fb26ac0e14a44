package gcounter.bench.sweep;

import gcounter.bench.experiment.Ratio;
import gcounter.maelstrom.plot.Bars;
import gcounter.maelstrom.plot.Html;
import gcounter.maelstrom.plot.Numbers;
import java.util.List;

/**
 * Draws how the setups of a sweep compare at one rate. For each measure there is a bar for each setup, which is as long
 * as its ratio to the first setup, with the ratio's interval. Stateless.
 */
final class RatioBars {
    /** Longer ones are cut off, because otherwise one wide interval would make all other bars short. */
    private static final double LONGEST = 2.5;

    private RatioBars() {
    }

    /** @param curves each with one step; the first one is that of the first setup */
    static Html of(List<Curve> curves, List<Difference> differences) {
        Bars bars = new Bars("In comparison with " + curves.get(0).label(), "bars are ratios, thin lines their 95 % "
                + "confidence intervals; behind them, the median and the ratio", false);
        for (Measure measure : Measure.values()) {
            double first = measure.of(curves.get(0).steps().get(0));
            if (first > 0) {
                bars.group(measure.heading() + (measure.quantity().moreIsBetter() ? ", more is better"
                        : ", less is better"));
                bars.bar(curves.get(0).label(), "slate", measure.text(first), 1, 1, 1);
                for (Difference difference : differences) {
                    bar(bars, measure, difference, curves);
                }
            }
        }
        return bars.svg();
    }

    private static void bar(Bars bars, Measure measure, Difference difference, List<Curve> curves) {
        Ratio ratio = difference.ratios().get(measure);
        if (ratio.rounds() > 0) {
            double median = curves.stream().filter(curve -> curve.label().equals(difference.label()))
                    .mapToDouble(curve -> measure.of(curve.steps().get(0))).findFirst().orElse(Double.NaN);
            double low = ratio.rounds() > 1 ? ratio.low() : ratio.value();
            double high = ratio.rounds() > 1 ? ratio.high() : ratio.value();
            bars.bar(difference.label(), "blue", measure.text(median) + ", " + Numbers.format(ratio.value()) + " times",
                    Math.min(low, LONGEST), Math.min(ratio.value(), LONGEST), Math.min(high, LONGEST));
        }
    }
}
