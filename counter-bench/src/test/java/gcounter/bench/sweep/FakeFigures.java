package gcounter.bench.sweep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import java.util.Map;

/** Makes the figures of tests that never ran. */
final class FakeFigures {
    private FakeFigures() {}

    static TestFigures of(Verdict valid, double missing, double latency, Map<String, Double> cpu) {
        ObjectNode tree = new ObjectMapper().valueToTree(Map.of("valid?", valid, "node-cpu", cpu,
                "rate", Map.of("achieved", 1000 * (1 - missing), "missing", missing),
                "latency", Map.of("all", Map.of("count", 1, "p50", latency, "p99", latency)),
                "net", Map.of("servers", Map.of("msgs-per-op", 0.5))));
        try {
            return new TestFigures(ResultsJson.read(tree, TestResults.class));
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }
}
