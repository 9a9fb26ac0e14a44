package gcounter.lab.stats;

import com.google.common.math.Stats;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The means from which a ratio and the ends of its interval are worked out. They are means of logarithms, because the
 * errors of rates and times are proportional to their size.
 *
 * <p>A value that is far off may come from another program, or from the variant's own compiled code. So it has to
 * widen the interval on its own side, but it is no evidence for the other side. Therefore each end ignores how extreme
 * the values at the opposite end are: the outermost count as the next value, which is called winsorizing. Each
 * winsorized value costs a degree of freedom. From five values on, one is winsorized at an end, and from ten on, two.
 * Immutable.
 *
 * @param lower  for the lower end; the largest values are winsorized
 * @param centre for the ratio; both are winsorized
 * @param upper  for the upper end; the smallest values are winsorized
 */
record Winsorized(Mean lower, double centre, Mean upper) {
    private static final int ONE_IN = 5;
    /** Without a limit, no number of rounds would reveal a cost that only one fork in five has. */
    private static final int MAX_WINSORIZED = 2;

    /** @param values at least two, all positive */
    static Winsorized of(List<Double> values) {
        double[] logarithms = values.stream().mapToDouble(Math::log).sorted().toArray();
        int last = logarithms.length - 1;
        int outer = Math.min(logarithms.length / ONE_IN, MAX_WINSORIZED);
        int degreesOfFreedom = last - outer;
        Mean lower = Mean.of(clamp(logarithms, 0, last - outer), degreesOfFreedom);
        Mean upper = Mean.of(clamp(logarithms, outer, last), degreesOfFreedom);
        return new Winsorized(lower, Stats.meanOf(clamp(logarithms, outer, last - outer)), upper);
    }

    private static double[] clamp(double[] sorted, int from, int to) {
        return Arrays.stream(sorted).map(value -> Math.clamp(value, sorted[from], sorted[to])).toArray();
    }

    /** Divides by an independent sample. A quotient is lowest where its divisor is highest. */
    Winsorized dividedBy(Winsorized other) {
        return new Winsorized(lower.minus(other.upper), centre - other.centre, upper.minus(other.lower));
    }

    /** @param error gives the distance of an end from its mean */
    Ratio ratio(ToDoubleFunction<Mean> error, int rounds) {
        double low = lower.value() - error.applyAsDouble(lower);
        double high = upper.value() + error.applyAsDouble(upper);
        return new Ratio(Math.exp(centre), Math.exp(low), Math.exp(high), rounds);
    }

    /** @param ratioOfMeans that of the plain means. Tables show these, so the interval is extended to hold it */
    Estimate estimate(ToDoubleFunction<Mean> error, int rounds, double ratioOfMeans) {
        return Estimate.of(ratio(error, rounds).covering(ratioOfMeans), centre > 0 ? lower : upper);
    }
}
