package gcounter.lab.stats;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * One figure divided by another, with the 95 % confidence interval. {@link PairedRounds} estimates it within a run, and
 * {@link Welch} between two runs. Immutable.
 *
 * @param value  NaN if a side has no figure
 * @param low    NaN if there is no interval, like {@code high}
 * @param rounds the number of rounds or forks that both sides have
 */
public record Ratio(double value, double low, double high, int rounds) {
    /** Two figures count as equal if the whole interval lies within this distance of 1. */
    public static final double MARGIN = 0.05;

    /** The position of an interval: above 1, below it, close to it, or too wide for any of these. */
    public enum Direction { MORE, LESS, EQUAL, UNDECIDED }

    /** Divides two figures. Their ratio is 1 if both are 0. */
    static double divide(double figure, double other) {
        return figure == other ? 1 : figure / other;
    }

    public static Ratio withoutInterval(double value, int rounds) {
        return new Ratio(value, Double.NaN, Double.NaN, rounds);
    }

    /**
     * Figures differ when 1 lies outside the interval, and are equal when all of it lies within the margin. When both
     * hold, the smaller half of the margin counts as equal.
     */
    public Direction direction() {
        return direction(MARGIN);
    }

    /** Returns the same for another margin. */
    public Direction direction(double margin) {
        boolean isWithinMargin = isWithin(margin);
        if (isWithinMargin && factor() <= Math.sqrt(1 + margin)) {
            return Direction.EQUAL;
        }
        if (low > 1) {
            return Direction.MORE;
        }
        if (high < 1) {
            return Direction.LESS;
        }
        return isWithinMargin ? Direction.EQUAL : Direction.UNDECIDED;
    }

    /** Returns whether the whole interval lies within this distance of 1. */
    public boolean isWithin(double margin) {
        return low >= 1 / (1 + margin) && high <= 1 + margin;
    }

    public boolean hasInterval() {
        return !Double.isNaN(low);
    }

    /** Returns whether a value lies in the interval. */
    public boolean holds(double other) {
        return low <= other && other <= high;
    }

    /** Returns the same ratio with an interval that holds a further value. */
    Ratio covering(double other) {
        return new Ratio(value, Math.min(low, other), Math.max(high, other), rounds);
    }

    /** Returns the ratio as it is written with so many decimals. */
    public Ratio rounded(int decimals) {
        return new Ratio(round(value, decimals), round(low, decimals), round(high, decimals), rounds);
    }

    private static double round(double figure, int decimals) {
        if (!Double.isFinite(figure)) {
            return figure;
        }
        return BigDecimal.valueOf(figure).setScale(decimals, RoundingMode.HALF_UP).doubleValue();
    }

    /** Returns the ratio with its sides swapped. */
    public Ratio inverse() {
        return new Ratio(1 / value, 1 / high, 1 / low, rounds);
    }

    /** Returns the size of the difference: 2 for twice as much, and for half as much. */
    public double factor() {
        return Math.max(value, 1 / value);
    }

    /** Predicts the ratio after more rounds that scatter like the ones so far. */
    public Ratio after(int more) {
        double shrinkage = Math.sqrt(rounds / (double) (rounds + more));
        return new Ratio(value, value * Math.pow(low / value, shrinkage), value * Math.pow(high / value, shrinkage),
                rounds + more);
    }

    /** Returns half the width of the interval, as the logarithm of a factor: 0.02 is about 2 %. */
    public double error() {
        return Math.log(high / low) / 2;
    }
}
