package gcounter.lab.stats;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The forks of a variant and of its reference that enter a comparison. Immutable.
 *
 * @param isPaired whether the n-th forks of both sides shared a round
 */
public record Samples(ForkValues variant, ForkValues reference, boolean isPaired) {
    /** Takes the rounds that both sides share, or all forks if they share none. */
    public static Samples of(ForkValues variant, ForkValues reference) {
        List<String> shared = variant.roundsSharedWith(reference);
        if (shared.isEmpty()) {
            return new Samples(variant, reference, false);
        }
        ForkValues own = variant.select(shared);
        ForkValues theirs = reference.select(shared);
        return new Samples(own.whereKnown(theirs), theirs.whereKnown(own), true);
    }

    /** Returns the variant's figure divided by that of its reference. A round with a 0 has no ratio of its own. */
    public Estimate estimate() {
        if (isPaired && variant.min() > 0 && reference.min() > 0) {
            return PairedRounds.estimate(reference.byRound(), variant.byRound());
        }
        return Welch.of(variant, reference);
    }

    /**
     * Returns the same for a figure without noise. If a side has one fork, or if the sides' forks lie clearly apart,
     * the interval is the range of the ratios between any two forks.
     */
    public Estimate estimateWithoutNoise() {
        Estimate tested = estimate();
        Ratio usual = tested.ratio();
        double low = Ratio.divide(variant.min(), reference.max());
        double high = Ratio.divide(variant.max(), reference.min());
        boolean areApart = Math.max(low, 1 / high) > 1 + Ratio.MARGIN;
        boolean hasOneFork = usual.rounds() == 1;
        return hasOneFork || areApart ? Estimate.certain(new Ratio(usual.value(), low, high, usual.rounds())) : tested;
    }

    /** Returns the ratio within each round. Only for paired samples. */
    public List<Double> ratios() {
        return IntStream.range(0, variant.rounds()).mapToObj(i -> variant.inRound(i) / reference.inRound(i)).toList();
    }
}
