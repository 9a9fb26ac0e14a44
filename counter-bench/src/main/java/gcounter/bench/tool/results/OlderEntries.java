package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.bench.tool.catalog.ResultKey;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the entries of older runs to today's form while their file is read. Stateless. There are four old forms:
 *
 * <ul>
 * <li><b>Another package.</b> {@code gcounter.bench.cold.ColdBenchmark.requests} becomes
 *     {@code gcounter.bench.wholenode.ColdBenchmark.requests}.
 * <li><b>A default that is spelled out.</b> In {@code AddPathBenchmark}, the parameters
 *     {@code path=node capacity=16384} become {@code path=node}, so that the entry matches that of a new run.
 * <li><b>No field {@code rounds}.</b> Entries with the same value in it ran in turn, and are compared round by round.
 *     So {@code path=node burst=1} and {@code path=lock burst=1} get one value, and {@code path=node burst=64} another.
 * <li><b>No field {@code pinning}.</b> Whole nodes get the value {@code impossible} if the run's machine had one
 *     processor, or was not Linux. No record says whether it had {@code taskset}.
 * </ul>
 */
final class OlderEntries {
    private static final String CAPACITY = "capacity";
    private static final String DEFAULT_CAPACITY = "16384";

    private OlderEntries() {}

    /**
     * Converts an entry in place, if it is of one of our benchmarks.
     *
     * @param run     a unique name for the entry's run; empty if its forks ran one after another, and not in rounds
     * @param machine the description of the run's machine; empty if it is unknown
     */
    static void convert(JsonNode json, String run, String machine) {
        String benchmark = json.path("benchmark").asString("");
        if (!Catalog.isInThisModule(benchmark)) {
            return;
        }
        ObjectNode entry = ((ObjectNode) json).put("benchmark", Catalog.currentName(benchmark));
        if (Catalog.describe(entry.get("benchmark").asString("")).isWholeNode() && couldNotPin(machine)) {
            entry.put(Pinning.FIELD, Pinning.IMPOSSIBLE);
        }
        // Plain JMH names no rounds either, but it writes the whole path of the JVM.
        boolean isWrittenByBench = entry.path("jvm").asString("").equals("java");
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

    /** A CPU quota lowers the number of processors in the description, but does not prevent pinning. */
    private static boolean couldNotPin(String machine) {
        boolean hadOneProcessor = machine.startsWith("1 processor") && !machine.contains("CPU quota");
        boolean wasAnotherSystem = machine.contains(" processor") && !machine.contains("Linux");
        return hadOneProcessor || wasAnotherSystem;
    }

    /** The variants of a benchmark ran in turn, or else its options and baselines. */
    private static ResultKey sharedInARound(ResultKey key) {
        if (key.params().containsKey(ResultKey.VARIANT)) {
            return key.without(ResultKey.VARIANT);
        }
        return key.without(ResultKey.OPTIONS).without(key.description().baselines().param());
    }
}
