package gcounter.bench.tool.results;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.Secrets;
import gcounter.node.wire.JsonText;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the conditions of a JMH result: JVM, JDK, options, iterations and processors. They have the names of JMH's
 * fields, of which older versions write fewer. Any thread.
 */
public final class JmhConditions {
    /** Any other field is a condition, including those that a later JMH adds. */
    private static final Set<String> KEY_AND_FIGURES = Set.of("benchmark", "mode", "measuredMode", "threads", "params",
            "forks", "rounds", "primaryMetric", "secondaryMetrics");
    private static final String ITERATIONS = "measurementIterations";
    private static final String WARM_UPS = "warmupIterations";
    static final String ITERATION_TIME = "measurementTime";
    private static final String WARM_UP_TIME = "warmupTime";
    private static final String JVM_OPTIONS = "jvmArgs";
    private static final String NODES = "nodes per fork";
    private static final String PINNED = "half of the processors";
    /**
     * These conditions change the meaning of a figure, so results that differ in them are not compared. For example,
     * nodes that share a fork are pinned if possible, and a single one never is. Users change the other conditions to
     * see their effect.
     */
    static final Set<String> ESSENTIAL = Set.of(NODES, "measurementBatchSize");
    /** Most entries of a file have the same conditions, and these take more memory than their figures. */
    private static final Interner<Conditions> SHARED = Interners.newWeakInterner();

    private JmhConditions() {}

    /** @param iterations the number of iterations that the entry has for a fork; 0 if it has no raw data */
    static Conditions of(JsonNode entry, ResultKey key, int iterations) {
        Map<String, String> values = new TreeMap<>();
        entry.forEachEntry((name, value) -> {
            if (!KEY_AND_FIGURES.contains(name)) {
                values.put(name, text(value));
            }
        });
        if (key.description().isWholeNode() && entry.has(ITERATIONS) && iterations > 0) {
            // JMH counts the iterations of all nodes in the fork.
            int nodes = Math.max(1, entry.get(ITERATIONS).asInt(0) / iterations);
            values.put(ITERATIONS, Integer.toString(iterations));
            values.put(WARM_UPS, Integer.toString(entry.path(WARM_UPS).asInt(0) / nodes));
            boolean couldPin = !Pinning.IMPOSSIBLE.equals(values.remove(Pinning.FIELD));
            if (!key.params().containsKey("cores")) {
                values.put(NODES, nodes > 1 ? "several" : "one");
                values.put(Pinning.FIELD, nodes > 1 && couldPin ? PINNED : "none");
            }
        }
        return SHARED.intern(new Conditions(values, masked(entry)));
    }

    /**
     * Plain JMH copies the options that it has inherited to {@code jvmArgs}. In the entries of {@code bench}, whose
     * {@code jvm} has no path, all options are typed.
     */
    private static Map<String, String> masked(JsonNode entry) {
        if (!entry.has(JVM_OPTIONS) || entry.path("jvm").asString("").equals("java")) {
            return Map.of();
        }
        Stream<String> options = entry.get(JVM_OPTIONS).valueStream().map(JmhConditions::text).map(Secrets::maskWord);
        return Map.of(JVM_OPTIONS, options.collect(Collectors.joining(" ", "[", "]")));
    }

    public static boolean isPinnedNode(Conditions conditions) {
        return conditions.get(Pinning.FIELD).equals(PINNED);
    }

    /** Adds to the label of a figure what was pinned while it was measured: "Slow store (20 ms), pinned". */
    public static String withPinning(String label, Conditions conditions, String figure) {
        if (!isPinnedNode(conditions)) {
            return Pinning.in(conditions).map(way -> label + ", " + way.tag()).orElse(label);
        }
        return switch (figure) {
            case AuxCounter.START -> label;
            case AuxCounter.STARTED -> label + ", pinned after the start";
            default -> label + ", pinned";
        };
    }

    /**
     * Describes the iterations of one variant in one fork, as far as the file has them: "2 of 1 s to warm up, then 50
     * of 20 ms".
     */
    public static Optional<String> iterations(Score score) {
        String warmUp = iterations(score, WARM_UPS, WARM_UP_TIME).map(text -> text + " to warm up, then ").orElse("");
        return iterations(score, ITERATIONS, ITERATION_TIME).map(measured -> warmUp + measured);
    }

    private static Optional<String> iterations(Score score, String countField, String timeField) {
        Map<String, String> fields = score.conditions().all();
        String count = fields.getOrDefault(countField, "0");
        if (count.equals("0")) {
            return Optional.empty();
        }
        if (score.key().isSingleShot()) { // JMH writes a time for these too, but ignores it
            return Optional.of(count + (count.equals("1") ? " single shot" : " single shots"));
        }
        return Optional.of(count + " of " + fields.getOrDefault(timeField, "unknown length"));
    }

    private static String text(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(JmhConditions::text).collect(Collectors.joining(" ", "[", "]"));
        }
        return value.isString() ? value.stringValue() : JsonText.of(value);
    }

    /** Returns the JVM with its options and JMH's version, as far as the file has them. */
    public static Optional<String> jvm(Conditions conditions) {
        String known = Stream.of("jdkVersion", "vmName", "vmVersion", JVM_OPTIONS, "jmhVersion")
                .filter(conditions.all()::containsKey).map(name -> name + " " + conditions.get(name))
                .collect(Collectors.joining(", "));
        return Optional.of(known).filter(text -> !text.isEmpty());
    }
}
