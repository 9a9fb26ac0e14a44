package gcounter.bench.experiment;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * How many times a contender's result is the first one's: the mean of the ratios within each round, with its 95 %
 * confidence interval. Both are taken on logarithms, because errors of rates and times are proportional to them.
 *
 * <p>On a shared machine, one round in twenty is off by a fifth, and would widen the interval by more than the other
 * rounds can narrow it. So from five rounds on, the fifth with the largest and the fifth with the smallest ratios are
 * left out, and the interval is Yuen's for such a trimmed mean (K. K. Yuen, 1974). Immutable.
 *
 * @param value  NaN when no round has both results
 * @param low    NaN, as {@code high}, with fewer than two rounds
 * @param rounds how many rounds have both results
 */
public record Ratio(double value, double low, double high, int rounds) {
    private static final double CONFIDENCE = 0.95;
    /** At either end, one round of so many is left out. */
    private static final int TRIMMED = 5;

    /**
     * Compares two contenders.
     *
     * @param first the first contender's result in each round; a result that is missing is NaN
     * @param other the other's, in the same rounds. Rounds in which a result is missing, 0 or negative don't count
     */
    public static Ratio of(List<Double> first, List<Double> other) {
        double[] logarithms = IntStream.range(0, Math.min(first.size(), other.size()))
                .filter(round -> first.get(round) > 0 && other.get(round) > 0)
                .mapToDouble(round -> Math.log(other.get(round) / first.get(round))).sorted().toArray();
        int rounds = logarithms.length;
        int trimmed = rounds / TRIMMED;
        int kept = rounds - 2 * trimmed;
        double mean = Arrays.stream(logarithms, trimmed, rounds - trimmed).average().orElse(Double.NaN);
        if (rounds < 2) {
            return new Ratio(Math.exp(mean), Double.NaN, Double.NaN, rounds);
        }
        // The deviation is that of all rounds, with the outermost kept ratio in place of each that is left out.
        Arrays.fill(logarithms, 0, trimmed, logarithms[trimmed]);
        Arrays.fill(logarithms, rounds - trimmed, rounds, logarithms[rounds - trimmed - 1]);
        double half = new TDistribution(null, kept - 1).inverseCumulativeProbability((1 + CONFIDENCE) / 2)
                * Math.sqrt(StatUtils.variance(logarithms) * rounds) / kept;
        return new Ratio(Math.exp(mean), Math.exp(mean - half), Math.exp(mean + half), rounds);
    }

    /** How far either end of the interval lies from the value, as the logarithm of a factor: 0.02 is about 2 %. */
    public double error() {
        return Math.log(high / low) / 2;
    }
}
