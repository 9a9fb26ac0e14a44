package gcounter.bench.jmh.results;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.bench.jmh.catalog.ResultKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The circumstances of a result: JVM, JDK, options, iterations and processors. Results are pooled only if these are
 * equal, and a comparison names those that differ. Immutable.
 *
 * @param values by the name of JMH's field; older versions of JMH write fewer fields
 */
public record RunConditions(Map<String, String> values) {
    public static final RunConditions UNKNOWN = new RunConditions(Map.of());

    /** Any other field is a condition, including those that a later JMH adds. */
    private static final Set<String> KEY_AND_FIGURES = Set.of("benchmark", "mode", "measuredMode", "threads", "params",
            "forks", "rounds", "primaryMetric", "secondaryMetrics");
    private static final String ITERATIONS = "measurementIterations";
    private static final String WARM_UPS = "warmupIterations";
    private static final String PROCESSORS = "processors";
    /** These change the meaning of a figure. The others are things that people change to see their effect. */
    private static final List<String> ESSENTIAL = List.of(PROCESSORS, "measurementBatchSize");

    /** @param iterations the number of iterations that the entry has for a fork; 0 if it has no raw data */
    static RunConditions of(JsonNode entry, ResultKey key, int iterations) {
        Map<String, String> values = new TreeMap<>();
        entry.forEachEntry((name, value) -> {
            if (!KEY_AND_FIGURES.contains(name)) {
                values.put(name, text(value));
            }
        });
        if (key.description().isWholeNode() && entry.has(ITERATIONS) && iterations > 0) {
            // JMH counts the iterations of all nodes in the fork. Nodes that share a fork are pinned.
            int nodes = Math.max(1, entry.get(ITERATIONS).asInt() / iterations);
            values.put(ITERATIONS, Integer.toString(iterations));
            values.put(WARM_UPS, Integer.toString(entry.path(WARM_UPS).asInt() / nodes));
            if (!key.params().containsKey("cores")) {
                values.put(PROCESSORS, nodes > 1 ? "pinned" : "not pinned");
            }
        }
        return new RunConditions(values);
    }

    private static String text(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(JsonNode::asText).collect(Collectors.joining(" ", "[", "]"));
        }
        return value.isObject() ? value.toString() : value.asText();
    }

    public String get(String name) {
        return values.getOrDefault(name, "unknown");
    }

    /** Returns the JVM with its options and JMH's version, as far as the file has them. */
    public Optional<String> jvm() {
        String known = Stream.of("jdkVersion", "vmName", "vmVersion", "jvmArgs", "jmhVersion")
                .filter(values::containsKey).map(name -> name + " " + values.get(name))
                .collect(Collectors.joining(", "));
        return Optional.of(known).filter(text -> !text.isEmpty());
    }

    /** Returns the names of the conditions that differ. */
    public Set<String> differences(RunConditions other) {
        Set<String> names = new TreeSet<>(values.keySet());
        names.addAll(other.values.keySet());
        names.removeIf(name -> get(name).equals(other.get(name)));
        return names;
    }

    /** Returns a known difference that leaves a ratio without meaning. */
    Optional<String> obstacle(RunConditions other) {
        return differences(other).stream().filter(ESSENTIAL::contains)
                .filter(name -> values.containsKey(name) && other.values.containsKey(name)).findFirst();
    }
}
