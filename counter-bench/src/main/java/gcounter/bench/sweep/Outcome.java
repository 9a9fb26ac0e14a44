package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.check.Validity;
import gcounter.maelstrom.report.StoredResults;

/**
 * What came of a test: its verdict and the figures that a sweep is about.
 *
 * @param achieved operations a second that began
 * @param missing  the part of what was due that did not begin
 * @param limit    who was the limit, when that was more than a hundredth; or empty
 * @param p50      milliseconds from when an operation was due, for half of them; and so on;
 *                 NaN when there are none
 * @param messages between servers, for each operation
 * @param nodeCpu  microseconds of processor time that the nodes had for each operation; NaN when it is not known
 * @param others   the part of the machine's processors that other programs used meanwhile; NaN when it is not known
 */
record Outcome(double achieved, double missing, String limit, double p50, double p95, double p99,
               @JsonProperty("p99.9") double p999, double max, long ok, long fail, long info,
               @JsonProperty("messages-per-operation") double messages,
               @JsonProperty("node-cpu-us-per-op") double nodeCpu, Validity valid, @JsonIgnore double others) {
    /** Nothing that was due after the warm-up was answered: so there is nothing to show. */
    static final String NO_LATENCIES = "no latencies";
    /** With less than half of the machine, a test shows how busy the machine is, and not what the cluster carries. */
    private static final double MOST_OTHERS = 0.5;

    static Outcome of(StoredResults results) {
        return new Outcome(results.figure("/rate/achieved"), results.figure("/rate/missing"),
                results.json().at("/rate/limit").asText().replace("null", ""), results.latency("all", "p50"),
                results.latency("all", "p95"), results.latency("all", "p99"), results.latency("all", "p99.9"),
                results.latency("all", "max"), count(results, "ok"), count(results, "fail"), count(results, "info"),
                results.figure("/net/servers/msgs-per-op"), results.figure("/node-cpu/us-per-op"), results.valid(),
                results.figure("/rate/cores/others") / results.figure("/rate/cores/machine"));
    }

    private static long count(StoredResults results, String outcome) {
        return (long) results.figure("/stats/" + outcome + "-count");
    }

    /** As many operations began as were asked for. */
    boolean keptUp() {
        return missing <= Knee.MISSING;
    }

    /** Whether other programs used so much of the machine that a rate which was not carried says nothing. */
    boolean isDisturbed() {
        return others > MOST_OTHERS;
    }

    /** Whether anything was answered that was due after the warm-up. */
    boolean hasLatencies() {
        return !Double.isNaN(p99);
    }

    /** A column of its own. */
    @JsonProperty
    String remark() {
        return hasLatencies() ? "" : NO_LATENCIES;
    }
}
