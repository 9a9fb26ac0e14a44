package gcounter.lab.stats;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The forks of a variant and of its reference that enter a comparison. Immutable.
 *
 * @param isPaired whether the n-th forks of both sides shared a round
 */
public record Samples(ForkValues variant, ForkValues reference, boolean isPaired) {
    /** A timer's steps differ a little, because its readings are rounded to nanoseconds. */
    private static final double TICK_TOLERANCE = 1.1;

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

    /** Returns the variant's figure divided by that of its reference. */
    public Estimate estimate() {
        Estimate estimate = isPaired ? PairedRounds.estimate(reference.byRound(), variant.byRound())
                : Welch.of(variant, reference);
        // The true values may lie on either side of each other.
        return isOneTickApart() ? estimate.covering(1 / estimate.ratio().value()) : estimate;
    }

    /** Returns whether the sides differ, but by no more than the timer can resolve. */
    public boolean isOneTickApart() {
        double distance = Math.abs(variant.mean() - reference.mean());
        return distance > 0 && distance <= TICK_TOLERANCE * Math.max(variant.tick(), reference.tick());
    }

    /** Returns the ratio within each round. Only for paired samples. */
    public List<Double> ratios() {
        return IntStream.range(0, variant.rounds()).mapToObj(i -> variant.inRound(i) / reference.inRound(i)).toList();
    }
}
