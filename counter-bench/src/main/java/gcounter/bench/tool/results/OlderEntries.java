package gcounter.bench.tool.results;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.ResultKey;

/**
 * Converts the entries of older runs to today's form while their file is read. Stateless. There are three old forms:
 *
 * <ul>
 * <li><b>Another package.</b> {@code gcounter.bench.cold.ColdBenchmark.requests} becomes
 *     {@code gcounter.bench.wholenode.ColdBenchmark.requests}.
 * <li><b>A default that is spelled out.</b> In {@code AddPathBenchmark}, the parameters
 *     {@code path=node capacity=16384} become {@code path=node}, so that the entry matches that of a new run.
 * <li><b>No field {@code rounds}.</b> Entries with the same value in it ran in turn, and are compared round by round.
 *     So {@code path=node burst=1} and {@code path=lock burst=1} get one value, and {@code path=node burst=64} another.
 * </ul>
 */
final class OlderEntries {
    private static final String CAPACITY = "capacity";
    private static final String DEFAULT_CAPACITY = "16384";

    private OlderEntries() {}

    /**
     * Converts an entry in place, if it is of one of our benchmarks.
     *
     * @param run a unique name for the entry's run; empty if its forks ran one after another, and not in rounds
     */
    static void convert(JsonNode json, String run) throws JsonProcessingException {
        String benchmark = json.path("benchmark").asText();
        if (!Catalog.isInThisModule(benchmark)) {
            return;
        }
        ObjectNode entry = ((ObjectNode) json).put("benchmark", Catalog.currentName(benchmark));
        // Plain JMH names no rounds either, but it writes the whole path of the JVM.
        boolean isWrittenByBench = entry.path("jvm").asText().equals("java");
        if (entry.hasNonNull("rounds") || !isWrittenByBench) {
            return;
        }
        ResultKey key = JmhEntry.parse(entry).key();
        if (key.description().equals(Catalog.ADD_PATH) && key.param(CAPACITY).equals(DEFAULT_CAPACITY)) {
            entry.withObjectProperty("params").remove(CAPACITY);
            key = key.without(CAPACITY);
        }
        if (!run.isEmpty()) {
            entry.put("rounds", run + "/" + sharedInARound(key).fileName() + "/" + key.threads());
        }
    }

    /** The variants of a benchmark ran in turn, or else its options and baselines. */
    private static ResultKey sharedInARound(ResultKey key) {
        if (key.params().containsKey(ResultKey.VARIANT)) {
            return key.without(ResultKey.VARIANT);
        }
        return key.without(ResultKey.OPTIONS).without(key.description().baselines().param());
    }
}
