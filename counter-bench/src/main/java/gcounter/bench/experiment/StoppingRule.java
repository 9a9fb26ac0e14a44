package gcounter.bench.experiment;

import java.time.Duration;
import java.util.Collection;

/**
 * When an experiment has seen enough: every interval is narrow enough, or the next round would exceed the time budget.
 *
 * <p>To stop as soon as an interval excludes 1 would find differences that don't exist, because some interval among
 * many does so by chance. So this rule looks at the width of an interval, and not at its place. The exception is a
 * difference of several times the error, which chance hardly ever makes. Immutable.
 *
 * @param leastRounds with fewer, the width of an interval is itself a matter of chance
 * @param precision   the error that is small enough: 0.02 is 2 % to either side
 * @param clear       how many times its error a difference has to be to need no such precision
 * @param widest      the largest error that such a difference may have
 * @param budget      how long the experiment may take
 */
public record StoppingRule(int leastRounds, double precision, double clear, double widest, Duration budget) {
    /** The rule that the calibration holds for: at least six rounds, until intervals reach 2 % to either side. */
    public static StoppingRule within(Duration budget) {
        return new StoppingRule(6, 0.02, 4, Double.POSITIVE_INFINITY, budget);
    }

    /** For many comparisons in a short time: clear ones end after three rounds, if they are known to 15 %. */
    public static StoppingRule forMany(Duration budget) {
        return new StoppingRule(3, 0.02, 3, Math.log(1.15), budget);
    }

    /** Whether many comparisons share the time, so that none may take longer than its answer needs. */
    public boolean isForMany() {
        return widest < Double.POSITIVE_INFINITY;
    }

    /**
     * Whether to stop.
     *
     * @param ratios  of all contenders to the first, in every quantity that has to be decided
     * @param rounds  how many rounds have run
     * @param elapsed how long they took
     */
    public boolean isOver(Collection<Ratio> ratios, int rounds, Duration elapsed) {
        boolean spent = rounds > 0 && elapsed.plus(elapsed.dividedBy(rounds)).compareTo(budget) > 0;
        return spent || rounds >= leastRounds && ratios.stream().allMatch(this::isNarrow);
    }

    /** Whether more rounds would not change what this ratio says. */
    public boolean isNarrow(Ratio ratio) {
        return ratio.rounds() >= leastRounds
                && ratio.error() <= Math.max(precision, Math.min(widest, Math.abs(Math.log(ratio.value())) / clear));
    }

    /** How many more rounds it takes, as far as the rounds up to now show, until the interval is narrow; at least 1. */
    public int roundsMissing(Ratio ratio) {
        double factor = ratio.error() / precision;
        return (int) Math.max(Math.max(1, leastRounds - ratio.rounds()),
                Math.ceil(ratio.rounds() * (factor * factor - 1)));
    }
}
