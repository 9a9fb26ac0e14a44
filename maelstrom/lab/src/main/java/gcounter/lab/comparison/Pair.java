package gcounter.lab.comparison;

import gcounter.lab.comparison.Comparison.Flaw;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.stats.ForkValues;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A variant and its reference in one case. Immutable.
 *
 * @param counted the figures that count for a gate by default, the decisive one first; empty for a baseline's pair
 * @param shown   further figures that get a verdict
 */
public record Pair(Case<?> inCase, Member variant, Member reference, List<String> counted, List<String> shown) {
    /**
     * One side of a pair.
     *
     * @param measurement null if it is missing, which leaves a gap
     */
    public record Member(String name, Measurement measurement) {
        public boolean isMissing() {
            return measurement == null;
        }

        private Comparison.Side side(String figure, ForkValues values, Member other) {
            if (!isMissing() && !measurement.isValid()) {
                return new Comparison.Side(name, values, Flaw.NOT_VALID);
            }
            if (!isMissing() && !other.isMissing() && measurement.isFlattered(figure, other.measurement)) {
                return new Comparison.Side(name, values, Flaw.FLATTERED);
            }
            boolean lacksForks = values.infiniteForks() > 0 || !isMissing() && measurement.failedForks() > 0;
            return new Comparison.Side(name, values, lacksForks ? Flaw.LACKS_FORKS : Flaw.NONE);
        }

        public Figure figure(String figure) {
            return isMissing() ? Figure.NONE : measurement.figure(figure);
        }
    }

    /** Returns the same pair with other figures. */
    public Pair comparing(List<String> otherCounted, List<String> otherShown) {
        return new Pair(inCase, variant, reference, otherCounted, otherShown);
    }

    /** Returns a measurement to ask what the figures mean: the reference, unless it is missing. */
    public Measurement anySide() {
        Member side = reference.isMissing() ? variant : reference;
        return side.isMissing() ? inCase.first() : side.measurement;
    }

    /** Returns the figures that either side has. */
    public Set<String> figures() {
        return Stream.of(reference, variant).filter(side -> !side.isMissing())
                .flatMap(side -> side.measurement.figures().keySet().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the words by which a flag can select a figure. */
    public List<String> selectors(String figure) {
        boolean isOnlyTheVariants = !reference.figure(figure).isMeasured() && variant.figure(figure).isMeasured();
        return (isOnlyTheVariants ? variant.measurement : anySide()).selectors(figure);
    }

    /** Returns the figures that any of these words select. A flag selects none of a baseline's pair. */
    List<String> selectedBy(Collection<String> words) {
        return figures().stream().filter(figure -> isOfVariants() && !Collections.disjoint(selectors(figure), words))
                .toList();
    }

    /** Returns false for the product and a baseline, because a loss to a baseline fails no gate. */
    public boolean isOfVariants() {
        return !counted.isEmpty();
    }

    public boolean isComplete() {
        return !variant.isMissing() && !reference.isMissing();
    }

    /** Returns whether a later run has added this case, so that there is nothing to compare it with. */
    boolean isAddition() {
        return reference.isMissing() && inCase.axis().isOfRuns();
    }

    /** Returns an essential condition in which the sides are known to differ. */
    Optional<String> essentialDifference() {
        return anySide().essentialConditions().stream().filter(this::differsIn).sorted().findFirst();
    }

    /** Returns whether both sides have recorded a condition, with different values. */
    public boolean differsIn(String condition) {
        if (!isComplete()) {
            return false;
        }
        String own = variant.measurement.conditions().all().get(condition);
        String theirs = reference.measurement.conditions().all().get(condition);
        return own != null && theirs != null && !own.equals(theirs);
    }

    boolean isComparable() {
        return isComplete() && essentialDifference().isEmpty();
    }

    /** Returns whether a figure is the one that ends the rounds, and that the last sentence is about. */
    public boolean isDecisive(String figure) {
        return counted.indexOf(figure) == 0;
    }

    /** Returns the unit in which a figure is compared. */
    private String unit(String figure) {
        return anySide().figure(figure).unit();
    }

    /** Compares a figure. The variant has no values if they are missing, or can't be compared. */
    public Comparison compare(String figure) {
        Figure own = essentialDifference().isPresent() ? Figure.NONE
                : variant.figure(figure).in(unit(figure)).orElse(Figure.NONE);
        return new Comparison(anySide().quantity(figure), unit(figure), anySide().phase(figure),
                variant.side(figure, own.forks(), reference),
                reference.side(figure, reference.figure(figure).forks(), variant));
    }
}
