package gcounter.lab.stats;

import java.time.Duration;
import java.util.List;

/**
 * Decides when a comparison has had enough rounds. It serves sweeps and benchmarks alike.
 *
 * <p>Stopping as soon as an interval excludes 1 would find differences that don't exist, because some interval among
 * many does so by chance. So the rule looks at the width of an interval, and not at its position. The exception is a
 * difference of several times the error, which chance hardly ever produces.
 *
 * <p>With the default rule, a variant that equals its reference is called so in more than 19 of 20 experiments, and a
 * difference of 5 % is found in more than 9 of 10, as long as the ratios of single rounds scatter by 4 % or less and
 * the budget lasts for 50 rounds. Immutable.
 *
 * @param widest the largest error that a clear difference may have
 * @param budget how long the experiment may take
 */
public record StoppingRule(double widest, Duration budget) {
    /** No comparison ends with fewer rounds, because the width of its interval would be a matter of chance. */
    public static final int RELIABLE_ROUNDS = 6;

    /** An error of 2 % to either side is small enough for any difference. */
    private static final double PRECISION = 0.02;
    /** A difference of this many times its error is clear, and needs no more precision. */
    private static final double CLEAR = 4;

    /** Returns the rule that the calibration checks: at least six rounds, until the error is 2 %. */
    public static StoppingRule within(Duration budget) {
        return new StoppingRule(Double.POSITIVE_INFINITY, budget);
    }

    /** Returns the rule for many comparisons: even a large difference goes on until its error is 15 %. */
    public static StoppingRule forMany(Duration budget) {
        return new StoppingRule(Math.log(1.15), budget);
    }

    public StoppingRule withBudget(Duration other) {
        return new StoppingRule(widest, other);
    }

    /** Returns whether many comparisons share the budget. */
    public boolean isForMany() {
        return widest < Double.POSITIVE_INFINITY;
    }

    /** Returns whether more rounds would not change the conclusion. Each list has one value for each round. */
    public boolean isDecided(List<Double> reference, List<Double> variant) {
        Ratio ratio = PairedRounds.ratio(reference, variant);
        if (ratio.rounds() == 0) {
            // A figure that is always zero, such as the CPU time of an idle node, will never have a ratio.
            return Math.min(reference.size(), variant.size()) >= RELIABLE_ROUNDS;
        }
        boolean hasVerdict = ratio.direction() != Ratio.Direction.UNDECIDED;
        return ratio.rounds() >= RELIABLE_ROUNDS && hasVerdict && isPrecise(PairedRounds.unwidened(reference, variant));
    }

    private boolean isPrecise(Ratio ratio) {
        double errorOfClearDifference = Math.min(widest, difference(ratio) / CLEAR);
        return ratio.error() <= PRECISION || ratio.error() <= errorOfClearDifference;
    }

    private static double difference(Ratio ratio) {
        return Math.abs(Math.log(ratio.value()));
    }
}
