package gcounter.lab.document.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats numbers for people. Stateless. */
public final class Numbers {
    private static final double THOUSAND = 1000;
    private static final double MILLION = 1e6;
    private static final MathContext SIGNIFICANT = new MathContext(3);

    private Numbers() {
    }

    /** Three significant digits below 1000, whole numbers with separators above. */
    public static String format(double value) {
        if (!Double.isFinite(value)) {
            return "–";
        }
        return Math.abs(value) >= THOUSAND || value == Math.rint(value) ? String.format(Locale.ROOT, "%,.0f", value)
                : new BigDecimal(value).round(SIGNIFICANT).stripTrailingZeros().toPlainString();
    }

    /** Like {@link #format}, but abbreviates millions: {@code 2.05M}. */
    public static String brief(double value) {
        return value >= MILLION ? format(value / MILLION) + "M" : format(value);
    }
}
