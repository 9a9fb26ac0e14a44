package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Measurement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measurements that agree in all coordinates but the axis. They are the only ones that are compared with each other.
 * Immutable.
 *
 * @param <M> the kind of measurement
 */
public final class Case<M extends Measurement> {
    /** One missing variant decides. If each case had variants of its own, all gaps would be the square of a file. */
    private static final int MAX_GAPS = 5;

    private final Axis axis;
    private final Coordinates coordinates;
    private final List<M> measurements;
    private final Map<String, M> byVariant = new HashMap<>();

    /**
     * @param coordinates those that the measurements share
     * @param measurements at least one, and at most one for each variant
     */
    public Case(Axis axis, Coordinates coordinates, List<M> measurements) {
        this.axis = axis;
        this.coordinates = coordinates;
        this.measurements = List.copyOf(measurements);
        measurements.forEach(one -> byVariant.putIfAbsent(axis.valueOf(one), one));
    }

    public Axis axis() {
        return axis;
    }

    public Coordinates coordinates() {
        return coordinates;
    }

    public List<M> measurements() {
        return measurements;
    }

    public M first() {
        return measurements.getFirst();
    }

    /** Returns whether its axis has variants with references. */
    public boolean hasVariants() {
        return !axis.references().isEmpty();
    }

    /** Returns the measurement of a variant, unless it is missing. */
    public Optional<M> find(String variant) {
        return Optional.ofNullable(byVariant.get(variant));
    }

    /** Returns a pair for each variant of the axis, even if a side is missing, up to {@link #MAX_GAPS}. */
    public List<Pair> pairs() {
        Map<String, String> references = axis.references();
        Stream<String> present = measurements.stream().map(axis::valueOf).filter(references::containsKey);
        Stream<String> missing = references.keySet().stream().filter(variant -> !byVariant.containsKey(variant));
        return Stream.concat(present, missing.limit(MAX_GAPS)).map(variant -> pair(variant, references.get(variant)))
                .toList();
    }

    /** Pairs any two variants. The figures to judge are those of the reference, so a variant can't leave one out. */
    public Pair pair(String variant, String reference) {
        M described = find(reference).or(() -> find(variant)).orElse(first());
        return new Pair(this, member(variant), member(reference), described.counted(), described.shown());
    }

    private Pair.Member member(String variant) {
        return new Pair.Member(axis.describe(variant), find(variant).orElse(null));
    }
}
