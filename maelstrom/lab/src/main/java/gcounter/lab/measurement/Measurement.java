package gcounter.lab.measurement;

import gcounter.lab.program.Conditions;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one benchmark, or of a sweep's series at one rate. Its coordinates say what was measured, such as the
 * method {@code get} with {@code size=10}. Its figures are the measured numbers, such as time and allocation.
 * Immutable.
 */
public interface Measurement {
    Coordinates coordinates();

    /** Returns the measured figures, by name. */
    Map<String, Figure> figures();

    /** Returns the figures that count for a gate by default. There is at least one, and the first is decisive. */
    List<String> counted();

    /** Returns further figures that reports show with a verdict. */
    List<String> shown();

    Quantity quantity(String figure);

    Phase phase(String figure);

    default Figure figure(String name) {
        return figures().getOrDefault(name, Figure.NONE);
    }

    /** Returns the word that follows the label of a case to name a figure; empty if it needs none. */
    default String label(String figure) {
        return figure;
    }

    /** Returns the words by which a flag can select a figure, the usual one first. */
    default List<String> selectors(String figure) {
        return List.of(figure);
    }

    /** Returns the number of forks that were planned, but left no values. */
    default int failedForks() {
        return 0;
    }

    /** Returns false if the program gave wrong answers, so that its speed means nothing. */
    default boolean isValid() {
        return true;
    }

    /** Returns whether a figure looks too good beside the other side's, because it leaves out the worst results. */
    default boolean isFlattered(String figure, Measurement other) {
        return false;
    }

    default Conditions conditions() {
        return Conditions.NONE;
    }

    /** Returns the conditions that change the meaning of the figures, so that a ratio across them would have none. */
    default Set<String> essentialConditions() {
        return Set.of();
    }

    /** Returns whether the values of these coordinates are the product and its baselines. */
    default boolean hasBaselinesAlong(List<Coordinate> axis) {
        return false;
    }
}
