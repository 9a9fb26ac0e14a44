package gcounter.bench.jmh.results;

import gcounter.lab.comparison.QualityGate;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user's choice of what is compared, and of what fails. Immutable.
 *
 * @param by the value of {@code --by}: a coordinate, perhaps with = and the reference; empty for the usual axes
 */
public record Criteria(String by, QualityGate gate) {
    public static final Criteria USUAL = new Criteria("", QualityGate.USUAL);

    /** Returns the name of the coordinate in {@link #by}. */
    public String coordinate() {
        return by.split("=", 2)[0].strip();
    }

    /** Returns the reference, if {@link #by} names it. */
    Optional<String> reference() {
        return Stream.of(by.split("=", 2)).skip(1).map(String::strip).findFirst();
    }
}
