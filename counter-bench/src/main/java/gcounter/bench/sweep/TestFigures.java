package gcounter.bench.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.report.StoredResults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The figures of one finished test of a sweep. A figure that the test did not measure is NaN. Immutable. */
record TestFigures(StoredResults results) {
    /** The remark on a test in which no operation after the warm-up got a reply. */
    static final String NO_LATENCIES = "no latencies";

    /** With less than half of the machine, a test shows how busy the machine is, and not what the cluster carries. */
    private static final double MOST_OTHERS = 0.5;

    double get(SweepFigure column) {
        return column.figure().of(results);
    }

    Verdict valid() {
        return results.valid();
    }

    /** Returns the share of the scheduled operations that never began. */
    double missing() {
        return results.figure("/rate/missing");
    }

    boolean keptUp() {
        return missing() <= Knee.MISSING;
    }

    /** Returns the name of the bottleneck, or an empty string if the test kept up. */
    String limit() {
        return results.json().at("/rate/limit").asText("");
    }

    /** Returns the share of the available processors that other programs used. */
    double others() {
        double quota = results.figure("/rate/cores/quota");
        return results.figure("/rate/cores/others") / (quota > 0 ? quota : results.figure("/rate/cores/machine"));
    }

    boolean isDisturbed() {
        return others() > MOST_OTHERS;
    }

    boolean hasLatencies() {
        return !Double.isNaN(get(SweepFigure.P99));
    }

    /** Returns the columns of {@code sweep.csv} whose positions scripts may rely on. */
    Map<String, Object> fixedColumns() {
        Map<String, Object> columns = new LinkedHashMap<>();
        columns.put(SweepFigure.THROUGHPUT.key(), get(SweepFigure.THROUGHPUT));
        columns.put("missing", missing());
        columns.put("limit", limit());
        List.of("p50", "p95", "p99", "p99.9", "max").forEach(name -> columns.put(name, results.latency("all", name)));
        for (String outcome : List.of("ok", "fail", "info")) {
            columns.put(outcome, (long) results.figure("/stats/" + outcome + "-count"));
        }
        List.of(SweepFigure.MESSAGES, SweepFigure.CPU).forEach(figure -> columns.put(figure.key(), get(figure)));
        columns.put("valid", valid());
        columns.put("remark", hasLatencies() ? "" : NO_LATENCIES);
        return columns;
    }
}
