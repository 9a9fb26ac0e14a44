package gcounter.lab.comparison;

import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.Outliers;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Puts a ratio into words. Immutable.
 *
 * @param direction the verdict, which among many comparisons may be weaker than the ratio's own
 * @param margin    the distance from 1 within which figures are equal
 */
public record Sentence(Ratio ratio, Ratio.Direction direction, double margin) {
    private static final double PERCENT = 100;
    private static final double TWICE = 2;
    private static final double ROUGH = 10;
    private static final int MOST_ADVISED_ROUNDS = 50;

    String about(String variant, String reference, Quantity quantity, Phase phase) {
        if (!ratio.hasInterval()) {
            String factor = factors(quantity, ratio.value(), ratio.value(), reference);
            return phase.prefix() + withoutInterval(variant, factor) + ".";
        }
        return switch (direction) {
            case EQUAL -> "No difference" + phase.suffix() + ": " + variant + " and " + reference + " have the same "
                    + quantity.name() + " within " + percent(Math.max(ratio.high(), 1 / ratio.low()) - 1) + ".";
            case UNDECIDED -> "Can't tell" + phase.suffix() + ": the " + quantity.name() + " of " + variant
                    + doubt(reference);
            case MORE, LESS -> phase.prefix() + variant + difference(reference, quantity);
        };
    }

    /**
     * Names outliers, if there are any.
     *
     * @param noun "round" or "fork"
     */
    static Optional<String> about(Outliers outliers, String noun, String subject) {
        if (outliers.isEmpty()) {
            return Optional.empty();
        }
        List<String> numbers = outliers.positions().stream().map(position -> Integer.toString(position + 1)).toList();
        int last = numbers.size() - 1;
        String places = last == 0 ? noun + " " + numbers.get(0)
                : noun + "s " + String.join(", ", numbers.subList(0, last)) + " and " + numbers.get(last);
        return Optional.of("In " + places + ", " + subject + " is " + times(outliers.factor()) + " times its median.");
    }

    private String difference(String reference, Quantity quantity) {
        double value = ratio.value();
        String interval = isFactor(value) ? times(ratio.low()) + " to " + times(ratio.high())
                : percents(ratio.low(), ratio.high());
        return " " + difference(quantity, value, value, reference) + " (" + interval + ").";
    }

    /** Words ratios that lie on the same side of 1, as in "takes 36 to 40 % more time than quick". */
    public static String difference(Quantity quantity, double least, double most, String reference) {
        if (isFactor(least) || isFactor(most)) {
            return "has " + factors(quantity, least, most, reference);
        }
        double nearer = Math.min(Math.abs(least - 1), Math.abs(most - 1));
        double farther = Math.max(Math.abs(least - 1), Math.abs(most - 1));
        return quantity.verb() + " " + range(number(PERCENT * nearer), number(PERCENT * farther)) + " % "
                + (most > 1 ? quantity.more() : quantity.less()) + " than " + reference;
    }

    /** Words any ratios, as in "0.90 to 1.40 times the speed of quick". */
    public static String factors(Quantity quantity, double least, double most, String reference) {
        return range(times(least), times(most)) + " times the " + quantity.name() + " of " + reference;
    }

    /** States {@link #factors} that single forks have measured. */
    public static String withoutInterval(String variant, String factors) {
        return variant + " has " + factors + " (no interval)";
    }

    private static boolean isFactor(double ratio) {
        return ratio >= TWICE || ratio <= 1 / TWICE;
    }

    private static String range(String from, String to) {
        return from.equals(to) ? from : from + " to " + to;
    }

    private String doubt(String reference) {
        String doubt = " is between " + times(ratio.low()) + " and " + times(ratio.high()) + " times that of "
                + reference + ".";
        return ratio.rounds() < StoppingRule.RELIABLE_ROUNDS ? doubt : doubt + " " + advice(); // else Remarks has it
    }

    private String advice() {
        if (ratio.direction(margin) != Ratio.Direction.UNDECIDED) {
            return "Among so many comparisons, chance can do that: run more rounds.";
        }
        return IntStream.rangeClosed(2, MOST_ADVISED_ROUNDS)
                .filter(more -> ratio.after(more).direction(margin) != Ratio.Direction.UNDECIDED)
                .mapToObj(more -> "A quieter machine or about " + more + " more rounds would decide it.")
                .findFirst().orElse("The rounds scatter too much: it takes a quieter machine.");
    }

    private static String percents(double low, double high) {
        double one = Math.abs(low - 1);
        double other = Math.abs(high - 1);
        return number(PERCENT * Math.min(one, other)) + " to " + percent(Math.max(one, other));
    }

    private static String percent(double part) {
        return number(PERCENT * part) + " %";
    }

    private static String number(double percent) {
        return String.format(Locale.ROOT, percent < ROUGH ? "%.1f" : "%.0f", percent);
    }

    /** Formats a ratio. */
    public static String times(double ratio) {
        if (Double.isInfinite(ratio)) {
            return "∞";
        }
        return String.format(Locale.ROOT, ratio < 1 / ROUGH ? "%.2g" : ratio < ROUGH ? "%.2f" : "%.0f", ratio);
    }
}
