package gcounter.bench.tool.results;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.ResultKey;

/** Converts the entries of older releases to today's form while their file is read. Stateless. */
final class OlderEntries {
    private static final String CAPACITY = "capacity";
    /** Older releases spelled out the default capacity of an add path. */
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
