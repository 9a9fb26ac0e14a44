package gcounter.bench.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.report.StoredResults;
import java.util.Map;

/** Makes the figures of tests that never ran. */
final class FakeFigures {
    private FakeFigures() {}

    static TestFigures of(Verdict valid, double missing, double latency, Map<String, Double> cpu) {
        return new TestFigures(StoredResults.of(Map.of("valid?", valid, "node-cpu", cpu,
                "rate", Map.of("achieved", 1000 * (1 - missing), "missing", missing),
                "latency", Map.of("all", Map.of("count", 1, "p50", latency, "p99", latency)),
                "net", Map.of("servers", Map.of("msgs-per-op", 0.5)))));
    }
}
