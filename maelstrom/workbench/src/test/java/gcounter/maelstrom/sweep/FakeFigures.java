package gcounter.maelstrom.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Makes the figures of tests that never ran. */
final class FakeFigures {
    private FakeFigures() {}

    /** The report on a sweep that has run to its end. */
    static SweepReport report(Grid grid, Map<Point, TestFigures> tests) {
        return new SweepReport(grid, tests, List.of(), List.of(), false);
    }

    static TestFigures of(Verdict valid, double missing, double latency, Map<String, Double> cpu) {
        return of(valid, missing, latency, latency, cpu);
    }

    /** @param all the latency of adds and reads together */
    static TestFigures of(Verdict valid, double missing, double add, double all, Map<String, Double> cpu) {
        return read(Map.of("valid?", valid, "node-cpu", cpu,
                "rate", Map.of("achieved", 1000 * (1 - missing), "missing", missing),
                "latency", Map.of("add", percentiles(add), "all", percentiles(all)),
                "net", Map.of("servers", Map.of("msgs-per-op", 0.5))));
    }

    /** A valid test that fell behind. */
    static TestFigures behind(double achieved, double afterWarmUp) {
        return read(Map.of("valid?", Verdict.VALID, "latency", Map.of("add", percentiles(1)),
                "rate", Map.of("achieved", achieved, "after-warm-up", afterWarmUp, "missing", 0.5)));
    }

    /** A valid test of 1,000 operations, of which some have failed. */
    static TestFigures failing(int failed, double latency) {
        return read(Map.of("valid?", Verdict.VALID, "rate", Map.of("achieved", 1000, "missing", 0),
                "stats", Map.of("count", 1000, "fail-count", failed), "latency", Map.of("add", percentiles(latency))));
    }

    /** @param millis NaN if no operation has a latency */
    private static Map<String, Number> percentiles(double millis) {
        return Map.of("count", Double.isNaN(millis) ? 0 : 1, "p50", millis, "p99", millis);
    }

    /** A valid test on two cores with a p99 of 50 ms, of which the workbench caused the given share. */
    static TestFigures slow(String limit, double ownShare, double workbenchCores, double nodeCores) {
        Map<String, Object> cores = Map.of("machine", 2, "workbench", workbenchCores, "nodes", List.of(nodeCores));
        Map<String, Object> own = Map.of("all", Map.of("max", 50 * ownShare), "tail-share", ownShare);
        Map<String, Object> rate = limit.equals("none") ? Map.of("missing", 0, "cores", cores)
                : Map.of("missing", 0.5, "limit", limit, "cores", cores);
        return read(Map.of("valid?", Verdict.VALID, "rate", rate,
                "latency", Map.of("all", Map.of("count", 1, "p99", 50), "workbench", own)));
    }

    /** A valid test whose tail is the workbench's wait for a processor. */
    static TestFigures starved(String takenBy) {
        Map<String, Object> own = Map.of("all", Map.of("max", 40), "tail-share", 0.8, "processor-share", 0.7,
                "processors-taken-by", takenBy);
        return read(Map.of("valid?", Verdict.VALID, "rate", Map.of("missing", 0),
                "latency", Map.of("all", Map.of("count", 1, "p99", 50), "workbench", own)));
    }

    /** A test with a warm-up of 4 s. */
    static TestFigures lasting(int seconds) {
        return read(Map.of("test", Map.of("warm-up", 4, "time-limit", seconds)));
    }

    private static TestFigures read(Map<String, Object> results) {
        ObjectNode tree = new ObjectMapper().valueToTree(results);
        tree.putIfAbsent("test", tree.objectNode().put("warm-up", 4).put("time-limit", 10));
        return new TestFigures(ResultsJson.read(tree, TestResults.class));
    }
}
