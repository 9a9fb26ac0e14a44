package gcounter.bench.report;

import gcounter.bench.experiment.Conclusion;
import gcounter.bench.stats.Ratio;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Numbers;
import java.util.List;
import java.util.Locale;

/**
 * The factor by which one variant is better than another, as tables and plots show it. Above 1 is better for rates and
 * times alike, so a reader never has to ask which direction wins. Immutable.
 *
 * @param low the lower end of the 95 % confidence interval; NaN, like {@code high}, if there is none
 */
public record Advantage(Kind kind, double value, double low, double high) {
    /** Explains a plot of advantages. */
    public static final String CAPTION =
            "Ratios with their 95 % confidence intervals (dashed if cut off). Equal means within 5 %.";

    /** The result of a comparison. */
    public enum Kind {
        BETTER("better", "green"), EQUAL("equal", "blue"), WORSE("worse", "red"), UNDECIDED("can't tell", "slate"),
        FASTER("faster", "green"), SLOWER("slower", "red"), NOT_SLOWER("not slower", "blue");

        private final String text;
        private final String color;

        Kind(String text, String color) {
            this.text = text;
            this.color = color;
        }

        boolean isWin() {
            return this == BETTER || this == FASTER;
        }

        boolean isLoss() {
            return this == WORSE || this == SLOWER;
        }
    }

    /** @param ratio the variant's figure divided by that of its baseline */
    public static Advantage of(Ratio ratio, boolean moreIsBetter) {
        Kind kind = switch (Conclusion.of(ratio).kind()) {
            case MORE -> moreIsBetter ? Kind.BETTER : Kind.WORSE;
            case LESS -> moreIsBetter ? Kind.WORSE : Kind.BETTER;
            case EQUAL -> Kind.EQUAL;
            case UNDECIDED -> Kind.UNDECIDED;
        };
        Advantage advantage = new Advantage(kind, ratio.value(), ratio.low(), ratio.high());
        return moreIsBetter ? advantage : advantage.inverse();
    }

    public Advantage inverse() {
        return new Advantage(kind, 1 / value, 1 / high, 1 / low);
    }

    /** The size of the difference: 2 for twice as good, and for half as good. */
    double factor() {
        return Math.max(value, 1 / value);
    }

    /** Such as {@code 1.98× better} or {@code equal}. */
    String words() {
        boolean hasFactor = (kind.isWin() || kind.isLoss()) && Double.isFinite(factor());
        return (hasFactor ? number(factor()) + "× " : "") + kind.text;
    }

    /** The interval of the factor that {@link #words()} names, or else that of the advantage. */
    String interval() {
        Advantage shown = kind.isLoss() ? inverse() : this;
        if (!Double.isFinite(factor())) {
            return "no ratio";
        }
        return Double.isNaN(low) ? number(factor()) + "× " + (value < 1 ? "worse" : "better") + ", no interval"
                : number(shown.low) + " to " + number(shown.high);
    }

    static String number(double ratio) {
        return ratio >= 10 || ratio < 0.1 ? Numbers.format(ratio) : String.format(Locale.ROOT, "%.2f", ratio);
    }

    public DotPlot.Row row(String label) {
        return new DotPlot.Row(label, kind.color, low, value, high, List.of(), words(), interval());
    }

    public DataTable.Mark cell() {
        return new DataTable.Mark(toString(), kind.color, value);
    }

    /** Such as {@code 1.13× worse (1.09 to 1.17)}. */
    @Override
    public String toString() {
        return words() + " (" + interval() + ")";
    }
}
