package gcounter.lab.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Estimates the {@link Ratio} of two variants that ran in turn: the mean of the ratios within each round, with its 95 %
 * confidence interval. Both are computed on logarithms, because errors of rates and times are proportional to them.
 *
 * <p>On a shared machine, one round in twenty is off by a fifth, which widens the interval by more than the other
 * rounds narrow it. So the largest fifth and the smallest fifth of the ratios are left out, and the interval is Yuen's
 * for such a trimmed mean (K. K. Yuen, 1974). Nothing is left out if that would hide a real cost: see
 * {@code hidesACost}. In any case the interval holds the ratio of the plain means, which tables show beside it.
 *
 * <p>An experiment stops when its interval is narrow, so it tends to stop when the rounds agree by luck. To make up for
 * that, a narrow interval is widened. Its error, which is half its width, grows by a factor of 1.5, but only up to a
 * limit. The limit is 2.4 % or 40 % of the difference between the variants, whichever is larger. An error above the
 * limit stays as it is, because it is too large to stop an experiment. For example, between equal variants an error of
 * 1 % becomes 1.5 %, one of 2 % becomes 2.4 %, and one of 3 % does not change. {@code CoverageTest} simulates such
 * experiments, and requires that more than 94 % of the intervals hold the true ratio. Stateless.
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

    private PairedRounds() {}

    /** The rounds in which both sides have a positive figure: their ratios, and the ratio of their means. */
    private record Pairs(List<Double> ratios, double ratioOfMeans) {
        static Pairs of(List<Double> reference, List<Double> variant) {
            List<Double> ratios = new ArrayList<>();
            double referenceSum = 0;
            double variantSum = 0;
            for (int round = 0; round < Math.min(reference.size(), variant.size()); round++) {
                if (reference.get(round) > 0 && variant.get(round) > 0) {
                    ratios.add(variant.get(round) / reference.get(round));
                    referenceSum += reference.get(round);
                    variantSum += variant.get(round);
                }
            }
            return new Pairs(ratios, variantSum / referenceSum);
        }
    }

    /** Compares two figures round by round. It skips a round in which either is NaN, zero or negative. */
    public static Ratio ratio(List<Double> reference, List<Double> variant) {
        return estimate(reference, variant).ratio();
    }

    static Estimate estimate(List<Double> reference, List<Double> variant) {
        Pairs pairs = Pairs.of(reference, variant);
        Estimate estimate = fit(pairs);
        Ratio plain = estimate.ratio();
        double mean = Math.log(plain.value());
        double limit = Math.max(SMALL_ERROR, SMALL_SHARE * Math.abs(mean));
        double widened = Math.min(WIDENING * plain.error(), limit);
        Ratio ratio = Ratio.around(mean, Math.max(plain.error(), widened), plain.rounds());
        return new Estimate(ratio, estimate.degreesOfFreedom()).covering(pairs.ratioOfMeans);
    }

    /** Returns the ratio with Yuen's interval as it is, for the stopping rule. */
    static Ratio unwidened(List<Double> reference, List<Double> variant) {
        return fit(Pairs.of(reference, variant)).ratio();
    }

    private static Estimate fit(Pairs pairs) {
        int rounds = pairs.ratios.size();
        if (rounds >= TRIM_FROM) {
            Estimate trimmed = yuen(pairs.ratios, rounds / TRIM_ONE_IN);
            if (!hidesACost(trimmed.ratio(), pairs)) {
                return trimmed;
            }
        }
        return yuen(pairs.ratios, 0);
    }

    /**
     * Trimming hides a cost if the rounds that it leaves out move the means by more than the margin, or if some rounds
     * are far off, all in the same direction. Neither depends on the size of the ratio, so a slower variant can't pass
     * where a faster one does not.
     */
    private static boolean hidesACost(Ratio trimmed, Pairs pairs) {
        double shift = Math.abs(Math.log(pairs.ratioOfMeans / trimmed.value()));
        if (shift > Math.log1p(Ratio.MARGIN) && !trimmed.holds(pairs.ratioOfMeans)) {
            return true;
        }
        return !Outliers.of(pairs.ratios).isEmpty();
    }

    /** @param trimmed the number of ratios to leave out at either end; with 0, the interval is Student's */
    private static Estimate yuen(List<Double> ratios, int trimmed) {
        double[] logarithms = ratios.stream().mapToDouble(Math::log).sorted().toArray();
        int rounds = logarithms.length;
        int kept = rounds - 2 * trimmed;
        double mean = Arrays.stream(logarithms, trimmed, rounds - trimmed).average().orElse(Double.NaN);
        if (rounds < 2) {
            return new Estimate(Ratio.around(mean, Double.NaN, rounds), Double.NaN);
        }
        // Winsorize: each trimmed ratio counts as the nearest kept one.
        Arrays.fill(logarithms, 0, trimmed, logarithms[trimmed]);
        Arrays.fill(logarithms, rounds - trimmed, rounds, logarithms[rounds - trimmed - 1]);
        double standardError = Math.sqrt(StatUtils.variance(logarithms) * (rounds - 1) / kept / (kept - 1));
        double error = Estimate.studentsT(kept - 1) * standardError;
        return new Estimate(Ratio.around(mean, error, rounds), kept - 1);
    }
}
