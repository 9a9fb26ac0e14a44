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
 * A group of cases that a report presents together. A section is either a single case, or a series of cases that differ
 * only in one numeric coordinate, such as a size or a rate. That coordinate is the section's <em>scale</em>. For
 * example, {@code size=10}, {@code size=100} and {@code size=1000} form one section. Immutable.
 *
 * @param shared the coordinates that all cases of the section have in common
 * @param scale  the numeric coordinate in which the cases differ; null for a single case
 * @param cases  the cases, in ascending order of the scale
 */
record Section(Coordinates shared, Coordinate scale, List<Case<?>> cases, List<Finding> findings) {
    /** A series needs three cases to show a trend. Fewer cases are reported one by one, each with its interval. */
    private static final int MIN_SERIES_LENGTH = 3;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE]-?\\d+)?");
    /** Matches a number that could also be a version, such as 1.9, 0.9 or 0.10. 0.25 counts as a fraction. */
    private static final Pattern VERSION = Pattern.compile("[1-9]\\d*\\.[1-9]\\d*|0\\.[1-9](\\d*0)?");
    private static final Comparator<String> VERSION_ORDER =
            Comparator.<String>comparingDouble(version -> Math.floor(Double.parseDouble(version)))
                    .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** Identifies a candidate section. The key includes the axis, so cases on different axes never share a section. */
    private record Key(List<Coordinate> axis, Coordinates shared, Coordinate scale) {}

    /** Groups findings into sections. A case that fits several series joins the longest one. */
    static List<Section> of(List<Finding> findings) {
        Map<Case<?>, List<Finding>> byCase = new LinkedHashMap<>();
        findings.forEach(one -> byCase.computeIfAbsent(one.pair().inCase(), _ -> new ArrayList<>()).add(one));
        ListMultimap<Key, String> steps = ArrayListMultimap.create();
        byCase.keySet().forEach(one -> keys(one).forEach(key -> steps.put(key, one.coordinates().get(key.scale))));
        steps.asMap().values().removeIf(values -> values.size() < MIN_SERIES_LENGTH || areVersions(values));
        Map<Key, List<Case<?>>> byKey = new LinkedHashMap<>();
        for (Case<?> one : byCase.keySet()) {
            Key longest = keys(one).stream().filter(steps::containsKey)
                    .max(Comparator.comparingInt(key -> steps.get(key).size()))
                    .orElse(new Key(one.axis().coordinates(), one.coordinates(), null));
            byKey.computeIfAbsent(longest, _ -> new ArrayList<>()).add(one);
        }
        List<Section> sections = new ArrayList<>();
        byKey.forEach((key, cases) -> sections.add(of(key, cases, byCase)));
        return sections;
    }

    /**
     * Returns whether the values sort differently as versions than as numbers, as 1.9 and 1.10 do. Such values do not
     * form a scale.
     */
    private static boolean areVersions(Collection<String> values) {
        List<Double> numbers = values.stream().filter(VERSION.asMatchPredicate()).sorted(VERSION_ORDER)
                .map(Double::valueOf).toList();
        return !Comparators.isInStrictOrder(numbers, Comparator.naturalOrder());
    }

    private static Section of(Key key, List<Case<?>> cases, Map<Case<?>, List<Finding>> byCase) {
        if (cases.size() == 1) {
            return new Section(cases.getFirst().coordinates(), null, cases, byCase.get(cases.getFirst()));
        }
        cases.sort(Comparator.comparingDouble(one -> Double.parseDouble(one.coordinates().get(key.scale))));
        List<Finding> findings = cases.stream().flatMap(one -> byCase.get(one).stream()).toList();
        return new Section(key.shared, key.scale, cases, findings);
    }

    /** Returns the candidate sections of a case: one for each numeric coordinate that could be the scale. */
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

    /** Returns a case's value on the scale, or an empty string if the section has no scale. */
    String step(Case<?> one) {
        return hasScale() ? one.coordinates().get(scale) : "";
    }

    /** Returns the section's name, which ends with the range of the scale if there is one: {@code size=10 to 1000}. */
    String label(Function<Coordinates, String> labels) {
        if (!hasScale()) {
            return labels.apply(shared);
        }
        String range = scale.name() + "=" + step(cases.getFirst()) + " to " + step(cases.getLast());
        return (labels.apply(shared) + " " + range).strip();
    }
}
