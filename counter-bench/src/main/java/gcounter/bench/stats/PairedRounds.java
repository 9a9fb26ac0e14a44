package gcounter.bench.stats;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Estimates the {@link Ratio} of two variants that ran in turn: the mean of the ratios within each round, with its 95 %
 * confidence interval. Both are computed on logarithms, because errors of rates and times are proportional to them.
 *
 * <p>On a shared machine, one round in twenty is off by a fifth, which widens the interval by more than the other
 * rounds narrow it. So the largest fifth and the smallest fifth of the ratios are left out, and the interval is Yuen's
 * for such a trimmed mean (K. K. Yuen, 1974).
 *
 * <p>An experiment stops when its interval is narrow, so it tends to stop when the rounds agree by luck. To make up for
 * that, an interval that is narrow enough to stop an experiment is widened. {@code CoverageTest} checks the result by
 * simulation. Stateless.
 */
public final class PairedRounds {
    private static final int TRIM_ONE_IN = 5;
    /** With fewer rounds, Yuen's interval is too narrow. */
    private static final int TRIM_FROM = 7;
    // An error grows by this factor, but not beyond 2.4 % or 40 % of the difference, whichever is larger.
    // These limits lie above the errors at which a StoppingRule stops.
    private static final double WIDENING = 1.5;
    private static final double SMALL_ERROR = 0.024;
    private static final double SMALL_SHARE = 0.4;
    private static final Map<Integer, Double> QUANTILES = new ConcurrentHashMap<>();

    private PairedRounds() {}

    /** Compares two figures round by round. It skips a round in which either is NaN, zero or negative. */
    public static Ratio ratio(List<Double> reference, List<Double> variant) {
        Ratio plain = unwidened(reference, variant);
        double mean = Math.log(plain.value());
        double limit = Math.max(SMALL_ERROR, SMALL_SHARE * Math.abs(mean));
        return Ratio.around(mean, Math.max(plain.error(), Math.min(WIDENING * plain.error(), limit)), plain.rounds());
    }

    /** Returns the ratio with Yuen's interval as it is, for the stopping rule. */
    static Ratio unwidened(List<Double> reference, List<Double> variant) {
        double[] logarithms = IntStream.range(0, Math.min(reference.size(), variant.size()))
                .filter(round -> reference.get(round) > 0 && variant.get(round) > 0)
                .mapToDouble(round -> Math.log(variant.get(round) / reference.get(round))).sorted().toArray();
        int rounds = logarithms.length;
        int trimmed = rounds < TRIM_FROM ? 0 : rounds / TRIM_ONE_IN;
        int kept = rounds - 2 * trimmed;
        double mean = Arrays.stream(logarithms, trimmed, rounds - trimmed).average().orElse(Double.NaN);
        if (rounds < 2) {
            return Ratio.around(mean, Double.NaN, rounds);
        }
        // Winsorize: each trimmed ratio counts as the nearest kept one.
        Arrays.fill(logarithms, 0, trimmed, logarithms[trimmed]);
        Arrays.fill(logarithms, rounds - trimmed, rounds, logarithms[rounds - trimmed - 1]);
        double standardError = Math.sqrt(StatUtils.variance(logarithms) * (rounds - 1) / kept / (kept - 1));
        return Ratio.around(mean, QUANTILES.computeIfAbsent(kept - 1, PairedRounds::studentsT) * standardError, rounds);
    }

    private static double studentsT(int degreesOfFreedom) {
        return new TDistribution(null, degreesOfFreedom).inverseCumulativeProbability((1 + Ratio.CONFIDENCE) / 2);
    }
}
