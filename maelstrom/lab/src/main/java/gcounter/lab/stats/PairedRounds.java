package gcounter.lab.stats;

import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the {@link Ratio} of two variants that ran in turn, from the {@link Winsorized} ratios within each round.
 *
 * <p>An experiment stops when its interval is narrow, so it tends to stop when the rounds agree by luck. To make up for
 * that, a narrow interval is widened. Its error, which is half its width, grows by a factor of 1.5, but only up to a
 * limit. The limit is 2.4 % or 40 % of the difference between the variants, whichever is larger. An error above the
 * limit stays as it is, because it is too large to stop an experiment. For example, between equal variants an error of
 * 1 % becomes 1.5 %, one of 2 % becomes 2.4 %, and one of 3 % does not change. {@code CoverageTest} simulates such
 * experiments, and requires that more than 94 % of the intervals hold the true ratio. Stateless.
 */
public final class PairedRounds {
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
        int rounds = pairs.ratios.size();
        if (rounds < 2) {
            return Estimate.withoutInterval(pairs.ratioOfMeans, rounds);
        }
        return Winsorized.of(pairs.ratios).estimate(PairedRounds::widenedError, rounds, pairs.ratioOfMeans);
    }

    private static double widenedError(Mean mean) {
        double limit = Math.max(SMALL_ERROR, SMALL_SHARE * Math.abs(mean.value()));
        return Math.max(mean.error(), Math.min(WIDENING * mean.error(), limit));
    }

    /** Returns the ratio before its interval is widened, for the stopping rule. It needs two rounds. */
    static Ratio unwidened(List<Double> reference, List<Double> variant) {
        List<Double> ratios = Pairs.of(reference, variant).ratios;
        return Winsorized.of(ratios).ratio(Mean::error, ratios.size());
    }
}
