package gcounter.lab.report;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Comparators;
import com.google.common.collect.ListMultimap;
import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Finding;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The cases that a report presents together: a single one, or those that differ only in a numeric coordinate, such as
 * a size or a rate. Immutable.
 *
 * @param shared the coordinates that its cases have in common
 * @param scale  the numeric coordinate; null for a single case
 * @param cases  in the order of the scale
 */
record Section(Coordinates shared, Coordinate scale, List<Case<?>> cases, List<Finding> findings) {
    /** Two cases are no trend, and their own sentences have intervals. */
    private static final int LEAST_STEPS = 3;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE]-?\\d+)?");
    /** 0.9 and 0.10 may be versions, but 0.25 is a fraction. */
    private static final Pattern VERSION = Pattern.compile("[1-9]\\d*\\.[1-9]\\d*|0\\.[1-9](\\d*0)?");
    private static final Comparator<String> VERSION_ORDER =
            Comparator.<String>comparingDouble(version -> Math.floor(Double.parseDouble(version)))
                    .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** A possible section. Cases along different axes have nothing in common. */
    private record Key(List<Coordinate> axis, Coordinates shared, Coordinate scale) {}

    /** Puts each case into the longest section that it fits. */
    static List<Section> of(List<Finding> findings) {
        Map<Case<?>, List<Finding>> byCase = new LinkedHashMap<>();
        findings.forEach(one -> byCase.computeIfAbsent(one.pair().inCase(), unseen -> new ArrayList<>()).add(one));
        ListMultimap<Key, String> steps = ArrayListMultimap.create();
        byCase.keySet().forEach(one -> keys(one).forEach(key -> steps.put(key, one.coordinates().get(key.scale))));
        steps.asMap().values().removeIf(values -> values.size() < LEAST_STEPS || areVersions(values));
        Map<Key, List<Case<?>>> byKey = new LinkedHashMap<>();
        for (Case<?> one : byCase.keySet()) {
            Key longest = keys(one).stream().filter(steps::containsKey)
                    .max(Comparator.comparingInt(key -> steps.get(key).size()))
                    .orElse(new Key(one.axis().coordinates(), one.coordinates(), null));
            byKey.computeIfAbsent(longest, unseen -> new ArrayList<>()).add(one);
        }
        List<Section> sections = new ArrayList<>();
        byKey.forEach((key, cases) -> sections.add(of(key, cases, byCase)));
        return sections;
    }

    /** Returns whether values have another order as versions than as numbers, like 1.9 and 1.10. */
    private static boolean areVersions(Collection<String> values) {
        List<Double> numbers = values.stream().filter(VERSION.asMatchPredicate()).sorted(VERSION_ORDER)
                .map(Double::valueOf).toList();
        return !Comparators.isInStrictOrder(numbers, Comparator.naturalOrder());
    }

    private static Section of(Key key, List<Case<?>> cases, Map<Case<?>, List<Finding>> byCase) {
        if (cases.size() == 1) {
            return new Section(cases.get(0).coordinates(), null, cases, byCase.get(cases.get(0)));
        }
        cases.sort(Comparator.comparingDouble(one -> Double.parseDouble(one.coordinates().get(key.scale))));
        List<Finding> findings = cases.stream().flatMap(one -> byCase.get(one).stream()).toList();
        return new Section(key.shared, key.scale, cases, findings);
    }

    private static List<Key> keys(Case<?> one) {
        Coordinates coordinates = one.coordinates();
        return coordinates.values().keySet().stream()
                .filter(scale -> scale.kind() != Coordinate.Kind.NAME)
                .filter(scale -> NUMBER.matcher(coordinates.get(scale)).matches())
                .map(scale -> new Key(one.axis().coordinates(), coordinates.without(List.of(scale)), scale)).toList();
    }

    boolean hasScale() {
        return scale != null;
    }

    /** Returns the place of a case on the scale; empty without one. */
    String step(Case<?> one) {
        return hasScale() ? one.coordinates().get(scale) : "";
    }

    /** Names the section, with the range of its scale. */
    String label(Function<Coordinates, String> labels) {
        if (!hasScale()) {
            return labels.apply(shared);
        }
        String range = scale.name() + "=" + step(cases.get(0)) + " to " + step(cases.get(cases.size() - 1));
        return (labels.apply(shared) + " " + range).strip();
    }
}
