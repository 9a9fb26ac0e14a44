package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinates;
import gcounter.lab.stats.Holm;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The user's choice of what is too slow. It compares the figures of pairs, and judges them.
 *
 * <p>A figure is slower if its cost has grown by more than the threshold, and that is significant at 5 %, with Holm's
 * correction for the number of figures that count. It is not slower if its interval rules out such a loss. Otherwise
 * the gate can't tell, and neither can it if a side or one of its forks is missing.
 *
 * <p>So a larger threshold never makes the exit status worse. Multiplying all times of a variant by a factor above 1
 * never makes the status better. Immutable.
 *
 * @param threshold    by how many percent a cost may grow. Without one, only the decisive figure of a pair counts
 * @param failOn       selects further figures that count
 * @param moreIsBetter the direction of figures, by selector, where the user knows better than their units
 */
public record QualityGate(OptionalDouble threshold, List<String> failOn, Map<String, Boolean> moreIsBetter) {
    /** The gate of an experiment that asks whether there is any difference. */
    public static final QualityGate USUAL = new QualityGate(OptionalDouble.empty(), List.of(), Map.of());

    public boolean hasThreshold() {
        return threshold.isPresent();
    }

    /** @param labels names the cases */
    public Findings judge(List<Pair> pairs, Function<Coordinates, String> labels) {
        List<Finding> single = pairs.stream().flatMap(pair -> compare(pair, Holm.SIGNIFICANCE).stream()).toList();
        Standard forLosses = corrected(single, Finding::leansToALoss);
        Standard forWins = corrected(single, one -> !one.leansToALoss());
        List<Finding> all = single.stream().map(one -> one.judgedBy(one.leansToALoss() ? forLosses : forWins)).toList();
        List<String> unmatched = unmatchedIn(pairs);
        return new Findings(this, all, labels, Remarks.on(pairs, all, unmatched, labels), unmatched.isEmpty());
    }

    /** Holm's level rises with each clear difference. Only those in one direction count, or a win could fail a loss. */
    private Standard corrected(List<Finding> findings, Predicate<Finding> isInDirection) {
        DoubleStream probabilities = findings.stream().filter(one -> one.counts() && one.gain().hasInterval())
                .mapToDouble(one -> isInDirection.test(one) ? one.comparison().p() : 1);
        return new Standard(threshold, Holm.level(probabilities));
    }

    /**
     * Compares the figures of one pair.
     *
     * @param level the largest p that is significant
     */
    public List<Finding> compare(Pair pair, double level) {
        Standard standard = new Standard(threshold, level);
        List<Finding> findings = new ArrayList<>();
        for (String figure : figures(pair)) {
            Comparison comparison = directed(pair, figure).judgedBy(standard);
            findings.add(new Finding(pair, figure, comparison, counts(pair, figure)));
        }
        return findings;
    }

    private List<String> figures(Pair pair) {
        if (pair.isAddition()) {
            return List.of();
        }
        if (!pair.isComparable()) {
            return pair.judged().stream().limit(1).toList();
        }
        Set<String> figures = new LinkedHashSet<>(pair.judged());
        pair.watched().stream().filter(figure -> pair.variant().figure(figure).isMeasured()).forEach(figures::add);
        pair.figures().stream()
                .filter(figure -> selectors().anyMatch(word -> selects(word, pair, figure))).forEach(figures::add);
        return List.copyOf(figures);
    }

    private Comparison directed(Pair pair, String figure) {
        Comparison comparison = pair.compare(figure);
        return pair.selectors(figure).stream().filter(moreIsBetter::containsKey).findFirst()
                .map(word -> comparison.inDirection(moreIsBetter.get(word))).orElse(comparison);
    }

    private boolean counts(Pair pair, String figure) {
        boolean isJudged = hasThreshold() ? pair.judged().contains(figure) : pair.isDecisive(figure);
        return isJudged || failOn.stream().anyMatch(word -> selects(word, pair, figure));
    }

    private Stream<String> selectors() {
        return Stream.concat(failOn.stream(), moreIsBetter.keySet().stream());
    }

    private static boolean selects(String word, Pair pair, String figure) {
        return !pair.judged().isEmpty() && pair.selectors(figure).contains(word);
    }

    /** Returns the flags that select no figure. */
    private List<String> unmatchedIn(List<Pair> pairs) {
        List<String> flags = new ArrayList<>();
        failOn.stream().filter(word -> !selectsAny(word, pairs)).forEach(word -> flags.add("--fail-on " + word));
        moreIsBetter.forEach((word, isMore) -> {
            if (!selectsAny(word, pairs)) {
                flags.add((isMore ? "--more-is-better " : "--less-is-better ") + word);
            }
        });
        return flags;
    }

    private static boolean selectsAny(String word, List<Pair> pairs) {
        return pairs.stream().filter(pair -> !pair.isAddition()).anyMatch(pair ->
                pair.figures().stream().anyMatch(figure -> selects(word, pair, figure)));
    }
}
