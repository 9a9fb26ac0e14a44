package gcounter.lab.comparison;

import com.google.common.collect.Sets;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.stats.Holm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;

/**
 * The user's choice of what is too slow. It compares the figures of pairs, and judges them.
 *
 * <p>A figure either counts for the exit status, or is only shown. For example, JMH's score counts, and the allocation
 * is shown. With {@code --fail-on alloc}, both count.
 *
 * <p>A figure is slower if its cost has grown by more than the threshold, and that is significant at 5 %, with Holm's
 * correction for the number of figures that count. It is not slower if its interval rules out such a loss. Otherwise
 * the gate can't tell, and neither can it if a side or one of its forks is missing.
 *
 * <p>So a larger threshold never makes the exit status worse. Multiplying all times of a variant by a factor above 1
 * never makes the status better. Immutable.
 *
 * @param threshold    by how many percent a cost may grow. Without one, only one figure of a pair counts
 * @param failOn       selects further figures that count
 * @param moreIsBetter the direction of figures, by selector, where the user knows better than their units
 */
public record QualityGate(OptionalDouble threshold, List<String> failOn, Map<String, Boolean> moreIsBetter) {
    /** The gate of an experiment that asks whether there is any difference. */
    public static final QualityGate USUAL = new QualityGate(OptionalDouble.empty(), List.of(), Map.of());

    public boolean hasThreshold() {
        return threshold.isPresent();
    }

    /**
     * Judges pairs. The figures that count are corrected among themselves, so that a profiler's
     * extra figures can't change the status. The others are corrected among all.
     *
     * @param labels names the cases
     */
    public Findings judge(List<Pair> pairs, Function<Coordinates, String> labels) {
        List<Finding> single = pairs.stream().flatMap(pair -> compare(pair, Holm.SIGNIFICANCE).stream()).toList();
        Correction apart = Correction.among(single.stream().filter(Finding::counts).toList());
        Correction together = Correction.among(single.stream().filter(one -> one.pair().isOfVariants()).toList());
        List<Finding> all = single.stream().map(one -> (one.counts() ? apart : together).apply(one)).toList();
        List<String> unmatched = unmatchedIn(pairs);
        return new Findings(this, all, labels, Remarks.on(pairs, all, unmatched, labels), unmatched.isEmpty());
    }

    /**
     * Compares the figures of one pair.
     *
     * @param level the largest p that is significant
     */
    public List<Finding> compare(Pair pair, double level) {
        Standard standard = new Standard(threshold, level);
        Set<String> counted = counted(pair);
        List<Finding> findings = new ArrayList<>();
        for (String figure : compared(pair)) {
            Comparison comparison = directed(pair, figure).judgedBy(standard);
            findings.add(new Finding(pair, figure, comparison, counted.contains(figure)));
        }
        return findings;
    }

    private Set<String> counted(Pair pair) {
        Set<String> figures = new HashSet<>(hasThreshold() ? pair.counted() : decisive(pair));
        figures.addAll(pair.selectedBy(failOn));
        return figures;
    }

    /** Returns the figures that count or are shown. A gap has one, so that it is reported once. */
    private List<String> compared(Pair pair) {
        if (pair.isAddition()) {
            return List.of();
        }
        if (!pair.isComparable()) {
            return decisive(pair);
        }
        Set<String> figures = new LinkedHashSet<>(pair.counted());
        pair.shown().stream().filter(figure -> pair.variant().figure(figure).isMeasured()).forEach(figures::add);
        figures.addAll(pair.selectedBy(Sets.union(Set.copyOf(failOn), moreIsBetter.keySet())));
        return List.copyOf(figures);
    }

    private static List<String> decisive(Pair pair) {
        return pair.counted().stream().limit(1).toList();
    }

    private Comparison directed(Pair pair, String figure) {
        Comparison comparison = pair.compare(figure);
        return pair.selectors(figure).stream().filter(moreIsBetter::containsKey).findFirst()
                .map(word -> comparison.inDirection(moreIsBetter.get(word))).orElse(comparison);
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
        return pairs.stream().anyMatch(pair -> !pair.isAddition() && !pair.selectedBy(List.of(word)).isEmpty());
    }
}
