package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Measurement;
import java.util.List;
import java.util.Optional;

/**
 * Measurements that agree in all coordinates but the axis. They are the only ones that are compared with each other.
 * Immutable.
 *
 * @param <M> the kind of measurement
 */
public final class Case<M extends Measurement> {
    private final Axis axis;
    private final Coordinates coordinates;
    private final List<M> measurements;

    /**
     * @param coordinates those that the measurements share
     * @param measurements at least one, and at most one for each variant
     */
    public Case(Axis axis, Coordinates coordinates, List<M> measurements) {
        this.axis = axis;
        this.coordinates = coordinates;
        this.measurements = List.copyOf(measurements);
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
        return measurements.get(0);
    }

    /** Returns whether its axis has variants with references. */
    public boolean hasVariants() {
        return !axis.references().isEmpty();
    }

    /** Returns the measurement of a variant, unless it is missing. */
    public Optional<M> find(String variant) {
        return measurements.stream().filter(one -> axis.valueOf(one).equals(variant)).findFirst();
    }

    /** Returns a pair for each variant of the axis, even if a side is missing. */
    public List<Pair> pairs() {
        return axis.references().entrySet().stream().map(variant -> pair(variant.getKey(), variant.getValue()))
                .toList();
    }

    /** Pairs any two variants. The reference says which figures matter, because it is what people have relied on. */
    public Pair pair(String variant, String reference) {
        M guide = find(reference).or(() -> find(variant)).orElse(first());
        return new Pair(this, member(variant), member(reference), guide.judged(), guide.watched());
    }

    private Pair.Member member(String variant) {
        return new Pair.Member(axis.describe(variant), find(variant).orElse(null));
    }
}
