package gcounter.bench.report;

import gcounter.bench.experiment.Quantity;
import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.Verdict;

/**
 * Our contender against another in one circumstance, compared round by round: the forks with the same number ran one
 * soon after the other. Immutable.
 *
 * @param our   what ours did, by forks
 * @param their what the other did
 */
public record Duel(String ours, Estimate our, String other, Estimate their, Quantity quantity) {
    /** How it stands. */
    public enum Standing {
        AHEAD("ahead"), BEHIND("behind"), EQUAL("equal"), UNDECIDED("can't tell");

        private final String text;

        Standing(String text) {
            this.text = text;
        }
    }

    /** How many times theirs our result is. */
    public Ratio ratio() {
        return Ratio.of(their.observations().boxed().toList(), our.observations().boxed().toList());
    }

    /** Who is ahead, by the verdict on the ratio. */
    public Standing standing() {
        if (isNothing(our) != isNothing(their)) { // nothing has no ratio to something
            return isNothing(our) == quantity.moreIsBetter() ? Standing.BEHIND : Standing.AHEAD;
        }
        return switch (Verdict.of(ratio()).outcome()) {
            case MORE -> quantity.moreIsBetter() ? Standing.AHEAD : Standing.BEHIND;
            case LESS -> quantity.moreIsBetter() ? Standing.BEHIND : Standing.AHEAD;
            case EQUAL -> Standing.EQUAL;
            case UNDECIDED -> Standing.UNDECIDED;
        };
    }

    private static boolean isNothing(Estimate estimate) {
        return estimate.most() == 0;
    }

    /** A sentence that decides, or says what is missing. */
    String sentence() {
        if (isNothing(our) || isNothing(their)) {
            return ours + " has a " + quantity.name() + " of " + our + ", and " + other + " of " + their + ".";
        }
        return Verdict.of(ratio()).sentence(ours, other, quantity, Results.RULE);
    }

    /** For a cell of a table, such as {@code ahead: 2.05 times (1.90 to 2.21)}. */
    @Override
    public String toString() {
        Ratio ratio = ratio();
        return standing().text + (isNothing(our) || isNothing(their) ? ""
                : ": " + Slowdown.times(ratio.value(), ratio.low(), ratio.high()));
    }
}
