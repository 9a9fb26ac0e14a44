package gcounter.lab.comparison;

import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.program.Conditions;
import java.util.List;
import java.util.Optional;

/**
 * A variant and its reference in one case. Immutable.
 *
 * @param judged  the figures that must not get worse, the decisive one first; empty if the pair is only shown
 * @param watched the figures that are compared too
 */
public record Pair(Case<?> inCase, Member variant, Member reference, List<String> judged, List<String> watched) {
    /**
     * One side of a pair.
     *
     * @param measurement null if it is missing, which leaves a gap
     */
    public record Member(String name, Measurement measurement) {
        public boolean isMissing() {
            return measurement == null;
        }

        public Figure figure(String figure) {
            return isMissing() ? Figure.NONE : measurement.figure(figure);
        }
    }

    /** Returns the same pair with other figures. */
    public Pair comparing(List<String> otherJudged, List<String> otherWatched) {
        return new Pair(inCase, variant, reference, otherJudged, otherWatched);
    }

    /** Returns the measurement that says what the figures mean: that of the reference, if it is there. */
    public Measurement guide() {
        Member side = reference.isMissing() ? variant : reference;
        return side.isMissing() ? inCase.first() : side.measurement;
    }

    public boolean isComplete() {
        return !variant.isMissing() && !reference.isMissing();
    }

    /** Returns whether the reference is missing, and may be. */
    boolean isAddition() {
        return reference.isMissing() && inCase.axis().allowsAdditions();
    }

    /** Returns a condition whose known difference leaves a ratio without meaning. */
    Optional<String> obstacle() {
        if (!isComplete()) {
            return Optional.empty();
        }
        Conditions own = variant.measurement.conditions();
        Conditions theirs = reference.measurement.conditions();
        return own.differences(theirs).stream().filter(guide().essentialConditions()::contains)
                .filter(name -> own.all().containsKey(name) && theirs.all().containsKey(name)).findFirst();
    }

    boolean isComparable() {
        return isComplete() && obstacle().isEmpty();
    }

    /** Returns whether a figure is the one that ends the rounds, and that the last sentence is about. */
    public boolean isDecisive(String figure) {
        return judged.indexOf(figure) == 0;
    }

    /** Returns the unit in which a figure is compared. */
    public String unit(String figure) {
        return guide().figure(figure).unit();
    }

    /** Compares a figure. The variant has no values if they are missing, or can't be compared. */
    public Comparison compare(String figure) {
        Figure own = obstacle().isPresent() ? Figure.NONE
                : variant.figure(figure).in(unit(figure)).orElse(Figure.NONE);
        return new Comparison(guide().quantity(figure), guide().phase(figure),
                new Comparison.Side(variant.name, own.forks()),
                new Comparison.Side(reference.name, reference.figure(figure).forks()));
    }
}
