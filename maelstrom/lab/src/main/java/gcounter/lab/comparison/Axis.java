package gcounter.lab.comparison;

import com.google.common.collect.Multimaps;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.program.Conditions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The coordinate along which measurements are compared. Its values are the variants, and each of them but one has a
 * reference. The references are the same in all cases, so the order of the measurements does not matter. Immutable.
 *
 * @param coordinates usually one; a variant's name has the values of all
 * @param references  the reference of each variant; empty if the axis only sorts measurements into cases
 * @param isOfRuns    whether the variants are whole runs. A later run may add cases, which is no gap
 */
public record Axis(List<Coordinate> coordinates, Map<String, String> references, boolean isOfRuns) {
    /** Returns an axis without references. */
    public static Axis along(List<Coordinate> coordinates) {
        return new Axis(coordinates, Map.of(), false);
    }

    /** Returns this axis with variants. One that is its own reference is not compared. */
    public Axis comparing(List<String> variants, UnaryOperator<String> referenceOf) {
        Map<String, String> all = new LinkedHashMap<>();
        variants.forEach(variant -> all.put(variant, referenceOf.apply(variant)));
        all.entrySet().removeIf(variant -> variant.getKey().equals(variant.getValue()));
        return new Axis(coordinates, all, isOfRuns);
    }

    /** Returns the reference of the first variant. Only for an axis that has variants. */
    public String firstReference() {
        return references.values().iterator().next();
    }

    /** Returns the variant that a measurement belongs to. */
    public String valueOf(Measurement measurement) {
        return coordinates.stream().map(measurement.coordinates()::get).filter(value -> !value.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Returns the coordinates that a measurement shares with the others of its case. */
    public Coordinates caseOf(Measurement measurement) {
        return measurement.coordinates().without(coordinates);
    }

    /** Returns the words for a variant in a sentence. */
    public String describe(String variant) {
        return coordinates.getFirst().describe(variant);
    }

    /** Sorts measurements into cases, in the order in which these first appear. */
    public <M extends Measurement> List<Case<M>> cases(List<M> measurements) {
        Comparator<M> order = referencesFirst();
        List<Case<M>> cases = new ArrayList<>();
        Multimaps.asMap(Multimaps.index(measurements, this::caseOf)).forEach(
                (shared, members) -> cases.addAll(separateRuns(shared, members.stream().sorted(order).toList())));
        return cases;
    }

    /** Puts each reference before its variants. */
    private <M extends Measurement> Comparator<M> referencesFirst() {
        Map<String, Integer> order = new HashMap<>();
        references.forEach((variant, reference) -> {
            order.putIfAbsent(reference, order.size());
            order.putIfAbsent(variant, order.size());
        });
        return Comparator.comparingInt(one -> order.getOrDefault(valueOf(one), 0));
    }

    /**
     * A variant occurs twice in a file that was joined from runs under different conditions. Then the conditions in
     * which it differs from itself are coordinates too.
     */
    private <M extends Measurement> List<Case<M>> separateRuns(Coordinates shared, List<M> members) {
        Set<String> differing = new TreeSet<>();
        for (List<M> ofVariant : Multimaps.asMap(Multimaps.index(members, this::valueOf)).values()) {
            ofVariant.forEach(one -> differing.addAll(ofVariant.getFirst().conditions().differences(one.conditions())));
        }
        List<Case<M>> cases = new ArrayList<>();
        Multimaps.asMap(Multimaps.index(members, one -> withConditions(shared, one, members, differing)))
                .forEach((all, run) -> cases.add(new Case<>(this, all, run)));
        return cases;
    }

    private static Coordinates withConditions(Coordinates shared, Measurement one, List<? extends Measurement> members,
            Set<String> names) {
        Coordinates all = shared;
        for (String name : names) {
            all = all.with(new Coordinate(name, Coordinate.Kind.SETTING), label(name, one.conditions(), members));
        }
        return all;
    }

    /** Values that look the same behind their masks get a number, so that their cases stay apart. */
    private static String label(String name, Conditions own, List<? extends Measurement> members) {
        String shown = own.get(name);
        List<String> alike = members.stream().map(Measurement::conditions)
                .filter(other -> other.get(name).equals(shown)).map(other -> other.all().get(name)).distinct().toList();
        return alike.size() == 1 ? shown : shown + " #" + (alike.indexOf(own.all().get(name)) + 1);
    }
}
