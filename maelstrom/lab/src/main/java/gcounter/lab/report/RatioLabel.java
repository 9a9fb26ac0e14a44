package gcounter.lab.report;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import java.util.List;
import java.util.Locale;

/**
 * The words and the colour with which tables and plots show a ratio. Immutable.
 *
 * @param gain         above 1 is better for rates and times alike, so a plot has all wins on one side
 * @param moreIsBetter whether the gain is the ratio of the variant to its reference, and not its inverse
 */
public record RatioLabel(RatioVerdict verdict, Ratio gain, boolean moreIsBetter) {
    /** Explains a plot of ratios. */
    public static final String CAPTION = "A dot is a ratio, and its bar is the 95 % confidence interval."
            + " A dashed bar runs beyond the scale. Equal means within 5 %.";

    public static RatioLabel of(Comparison comparison) {
        return new RatioLabel(comparison.verdict(), comparison.gain(), comparison.statedQuantity().moreIsBetter());
    }

    /** Such as {@code 1.98× better} or {@code equal}. */
    public String words() {
        String factor = Double.isFinite(gain.factor()) ? number(gain.factor()) + "× " : "";
        return switch (verdict) {
            case BETTER -> factor + "better";
            case WORSE -> factor + "worse";
            case FASTER -> factor + "faster";
            case SLOWER -> factor + "slower";
            case EQUAL -> "equal";
            case NOT_SLOWER -> "not slower";
            case UNDECIDED -> "can't tell";
        };
    }

    public String color() {
        return switch (verdict) {
            case BETTER, FASTER -> "green";
            case WORSE, SLOWER -> "red";
            case EQUAL, NOT_SLOWER -> "blue";
            case UNDECIDED -> "slate";
        };
    }

    /** The interval of the factor that {@link #words()} names, or else of variant by reference, as in sentences. */
    private String interval() {
        if (!Double.isFinite(gain.factor())) {
            return "no ratio";
        }
        if (!gain.hasInterval()) {
            String factor = number(gain.factor());
            String change = factor.equals("1.00") ? "the same" : factor + (gain.value() < 1 ? "× worse" : "× better");
            return change + ", no interval";
        }
        boolean isGain = verdict.isWin() || (!verdict.isLoss() && moreIsBetter);
        Ratio shown = isGain ? gain : gain.inverse();
        return number(shown.low()) + " to " + number(shown.high());
    }

    private static String number(double ratio) {
        if (Double.isInfinite(ratio)) {
            return "∞";
        }
        return ratio >= 9.995 || ratio < 0.1 ? Numbers.format(ratio) : String.format(Locale.ROOT, "%.2f", ratio);
    }

    public DotPlot.Row row(String label) {
        return new DotPlot.Row(label, color(), gain.low(), gain.value(), gain.high(), List.of(), words(), interval());
    }

    public DataTable.Mark cell() {
        return new DataTable.Mark(toString(), color(), gain.value());
    }

    /** Such as {@code 1.13× worse (1.09 to 1.17)}. */
    @Override
    public String toString() {
        return words() + " (" + interval() + ")";
    }
}
