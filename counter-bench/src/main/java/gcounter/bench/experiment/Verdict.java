package gcounter.bench.experiment;

import java.util.Locale;

/**
 * What an experiment says about one contender, in comparison with the first.
 *
 * <p>With the default rule, a contender that equals the first is called so in more than 19 of 20 experiments, and a
 * difference of 5 % is found in more than 9 of 10, as long as the ratios of single rounds scatter by 4 % or less and
 * the budget lasts for 50 rounds. Immutable.
 */
public record Verdict(Outcome outcome, Ratio ratio) {
    /** Contenders whose whole interval lies within this part of 1 are equal, or nearly so. */
    public static final double MARGIN = 0.05;

    private static final double PERCENT = 100;
    private static final double TWICE = 2;
    private static final double ROUGH = 10;

    /** What can come of a comparison. */
    public enum Outcome { MORE, LESS, EQUAL, UNDECIDED }

    /**
     * Judges a ratio. Contenders are different when 1 lies outside the interval, and equal when all of it lies within
     * the margin. When both hold, the smaller half of the margin counts as equal.
     */
    public static Verdict of(Ratio ratio) {
        boolean isEqual = ratio.low() >= 1 / (1 + MARGIN) && ratio.high() <= 1 + MARGIN;
        boolean isDifferent = ratio.low() > 1 || ratio.high() < 1;
        if (isDifferent && !(isEqual && Math.abs(Math.log(ratio.value())) <= Math.log(1 + MARGIN) / 2)) {
            return new Verdict(ratio.value() > 1 ? Outcome.MORE : Outcome.LESS, ratio);
        }
        return new Verdict(isEqual ? Outcome.EQUAL : Outcome.UNDECIDED, ratio);
    }

    /**
     * The verdict in a sentence.
     *
     * @param rule says how many more rounds would decide what is undecided
     */
    public String sentence(String contender, String first, Quantity quantity, StoppingRule rule) {
        double value = ratio.value();
        String whose = "the " + quantity.name() + " of " + contender;
        return switch (outcome) {
            case EQUAL -> "No difference: " + contender + " and " + first + " have the same " + quantity.name()
                    + " within " + percent(Math.max(ratio.high() - 1, 1 / ratio.low() - 1)) + ".";
            case UNDECIDED -> ratio.rounds() < 2 ? "Can't tell: " + whose + " was measured in " + ratio.rounds()
                    + (ratio.rounds() == 1 ? " round." : " rounds.") + " Two are the least, and "
                    + rule.leastRounds() + " are better."
                    : "Can't tell: " + whose + " is between " + times(ratio.low()) + " and " + times(ratio.high())
                    + " times that of " + first + ". A quieter machine or about " + rule.roundsMissing(ratio)
                    + " more rounds would decide it.";
            case MORE, LESS -> value >= TWICE || value <= 1 / TWICE
                    ? contender + " has " + times(value) + " times the " + quantity.name() + " of " + first + " ("
                    + times(ratio.low()) + " to " + times(ratio.high()) + ")."
                    : contender + " " + quantity.verb() + " " + percent(Math.abs(value - 1)) + " "
                    + (value > 1 ? quantity.more() : quantity.less()) + " than " + first + " ("
                    + interval() + ").";
        };
    }

    private String interval() {
        double one = Math.abs(ratio.low() - 1);
        double other = Math.abs(ratio.high() - 1);
        return number(PERCENT * Math.min(one, other)) + " to " + percent(Math.max(one, other));
    }

    private static String percent(double part) {
        return number(PERCENT * part) + " %";
    }

    private static String number(double percent) {
        return String.format(Locale.ROOT, percent < ROUGH ? "%.1f" : "%.0f", percent);
    }

    private static String times(double ratio) {
        return String.format(Locale.ROOT, ratio < ROUGH ? "%.2f" : "%.0f", ratio);
    }
}
