package gcounter.lab.stats;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The forks of a variant and of its reference that enter a comparison. Immutable.
 *
 * @param isPaired whether the n-th forks of both sides shared a round
 */
public record Samples(ForkValues variant, ForkValues reference, boolean isPaired) {
    /** JMH's own allocation makes equal forks differ by up to so many bytes for each operation. */
    public static final double HARNESS_BYTES = 0.05;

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
     * Returns the same for allocation, which often has no noise. If a side has one fork, or is constant and lies
     * more than 5 % from each fork of the other, the interval is the range of the ratios between any two forks. The
     * iterations of a single fork take the place of its forks, so they all have to agree on a difference.
     */
    public Estimate estimateOfBytes() {
        Estimate tested = estimate();
        Ratio usual = tested.ratio();
        ForkValues own = variant.spread();
        ForkValues theirs = reference.spread();
        double low = Ratio.divide(own.min(), theirs.max());
        double high = Ratio.divide(own.max(), theirs.min());
        boolean areApart = Math.max(low, 1 / high) > 1 + Ratio.MARGIN;
        boolean hasOneFork = usual.rounds() == 1;
        boolean isCertain = hasOneFork || (areApart && (isConstant(variant) || isConstant(reference)));
        return isCertain ? Estimate.certain(new Ratio(usual.value(), low, high, usual.rounds())) : tested;
    }

    private static boolean isConstant(ForkValues bytes) {
        return bytes.max() - bytes.min() <= HARNESS_BYTES;
    }

    /** Returns the ratio within each round. Only for paired samples. */
    public List<Double> ratios() {
        return IntStream.range(0, variant.rounds()).mapToObj(i -> variant.inRound(i) / reference.inRound(i)).toList();
    }
}
