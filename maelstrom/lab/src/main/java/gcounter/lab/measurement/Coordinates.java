package gcounter.lab.measurement;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The coordinates that identify a measurement, or that several have in common. Immutable.
 *
 * @param values in the order in which labels name them. An empty value is the same as none
 */
public record Coordinates(Map<Coordinate, String> values) {
    public static final Coordinates NONE = new Coordinates(Map.of());

    public Coordinates {
        Map<Coordinate, String> given = new LinkedHashMap<>(values);
        given.values().removeIf(String::isEmpty);
        values = Collections.unmodifiableMap(given);
    }

    /** Returns an empty string if the coordinate has no value. */
    public String get(Coordinate coordinate) {
        return values.getOrDefault(coordinate, "");
    }

    public Coordinates with(Coordinate coordinate, String value) {
        Map<Coordinate, String> more = new LinkedHashMap<>(values);
        more.put(coordinate, value);
        return new Coordinates(more);
    }

    public Coordinates only(Collection<Coordinate> coordinates) {
        Map<Coordinate, String> some = new LinkedHashMap<>(values);
        some.keySet().retainAll(coordinates);
        return new Coordinates(some);
    }

    public Coordinates without(Collection<Coordinate> coordinates) {
        Map<Coordinate, String> others = new LinkedHashMap<>(values);
        others.keySet().removeAll(coordinates);
        return new Coordinates(others);
    }
}
