package gcounter.bench.tool.results;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.Case;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds short, unique labels for the cases and scores of a report. A label includes the package, the mode and the
 * thread count only where the reader needs them. For example, the package appears only if two benchmark classes have
 * the same simple name. Immutable.
 */
public final class Labels {
    private final SetMultimap<String, String> classesBySimpleName = HashMultimap.create();
    /**
     * The modes and thread counts that occur under each benchmark name. A score is entered under three names: class and
     * method, class alone, and method alone. A case lacks the class or the method if it compares classes or methods.
     */
    private final SetMultimap<Coordinates, String> modes = HashMultimap.create();
    private final SetMultimap<Coordinates, Integer> threads = HashMultimap.create();
    /** The modes that occur in foreign benchmarks, which are the benchmarks of other projects. */
    private final Set<String> foreignModes = new HashSet<>();

    public Labels(List<Score> scores) {
        for (Score score : scores) {
            ResultKey key = score.key();
            Coordinates name = score.coordinates().only(ResultKey.CLASS_AND_METHOD);
            classesBySimpleName.put(simpleName(name.get(ResultKey.BENCHMARK)), name.get(ResultKey.BENCHMARK));
            for (Coordinates part : List.of(name, name.only(List.of(ResultKey.BENCHMARK)),
                    name.only(List.of(ResultKey.METHOD)))) {
                modes.put(part, key.mode());
                threads.put(part, key.threads());
            }
            if (key.description().isForeign()) {
                foreignModes.add(key.mode());
            }
        }
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    /** Returns the label of one score in a case. Where both have a coordinate, the label uses the case's value. */
    public String of(Case<Score> inCase, Score score) {
        Map<Coordinate, String> all = new LinkedHashMap<>(score.coordinates().values());
        all.putAll(inCase.coordinates().values());
        return of(new Coordinates(all));
    }

    /** Returns the label for the coordinates of a score or a case: the benchmark, then {@code name=value} pairs. */
    public String of(Coordinates coordinates) {
        Coordinates name = coordinates.only(ResultKey.CLASS_AND_METHOD);
        List<String> words = new ArrayList<>(List.of(shortName(name)));
        coordinates.without(ResultKey.CLASS_AND_METHOD).values().forEach((coordinate, value) -> {
            if (isNeeded(coordinate, name)) {
                words.add(coordinate.name() + "=" + value);
            }
        });
        return String.join(" ", words);
    }

    private String shortName(Coordinates name) {
        String simple = simpleName(name.get(ResultKey.BENCHMARK));
        boolean needsPackage = classesBySimpleName.get(simple).size() > 1;
        return new ResultKey(needsPackage ? name : name.with(ResultKey.BENCHMARK, simple)).benchmark();
    }

    /**
     * Returns whether a label has to show a coordinate. The mode and the thread count appear only if they vary for this
     * benchmark. A foreign benchmark also shows its mode if the foreign benchmarks differ in mode, because the mode
     * determines the unit. All other coordinates always appear.
     */
    private boolean isNeeded(Coordinate coordinate, Coordinates name) {
        if (coordinate.equals(ResultKey.MODE)) {
            boolean isForeign = new ResultKey(name).description().isForeign();
            return modes.get(name).size() > 1 || (isForeign && foreignModes.size() > 1);
        }
        return !coordinate.equals(ResultKey.THREADS) || threads.get(name).size() > 1;
    }
}
