package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.Block;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.TestResults;
import java.util.Optional;

/** The figures of one finished test of a sweep. A figure that the test did not measure is NaN. Immutable. */
record TestFigures(TestResults results) {
    /** The remark on a test in which nothing that was due after the warm-up got a reply. */
    static final String NO_LATENCIES = "no latencies";

    /** With less than half of the machine, a test shows how busy the machine is, and not what the cluster carries. */
    private static final double MOST_OTHERS = 0.5;

    double get(SweepFigure column) {
        return column.figure().of(results);
    }

    /**
     * Returns a figure for medians and ratios. A latency is infinite if the test has none because it fell behind or got
     * no answers. Otherwise the worst test of a series would make the series look better.
     */
    double ranked(SweepFigure column) {
        double value = get(column);
        boolean wasTooSlow = column.isLatency() && Double.isNaN(value) && (!keptUp() || unsuccessful() > 0);
        return wasTooSlow ? Double.POSITIVE_INFINITY : value;
    }

    boolean hasCrashed() {
        return results.nodes() != null && results.nodes().valid() == Verdict.INVALID;
    }

    long operations() {
        return stats().map(StatsResult::count).orElse(0L);
    }

    /** Returns the number of operations that failed, or stayed in doubt. */
    long unsuccessful() {
        return stats().map(stats -> stats.failCount() + stats.infoCount()).orElse(0L);
    }

    private Optional<StatsResult> stats() {
        return Optional.ofNullable(results.stats());
    }

    Verdict valid() {
        return results.valid();
    }

    /** Returns the share of the scheduled operations that never began. */
    double missing() {
        return rate().map(RateResult::missing).orElse(Double.NaN);
    }

    boolean keptUp() {
        return missing() <= Knee.MISSING;
    }

    /** Returns the name of the bottleneck, or an empty string if the test kept up. */
    String limit() {
        return rate().map(RateResult::limit).map(RateResult.Limit::label).orElse("");
    }

    /** Returns the share of the available processors that other programs used. */
    double others() {
        return rate().map(RateResult::cores).map(RateResult.Cores::shareOfOthers).orElse(Double.NaN);
    }

    private Optional<RateResult> rate() {
        return Optional.ofNullable(results.rate());
    }

    boolean isDisturbed() {
        return others() > MOST_OTHERS;
    }

    /** Returns an empty string if the test has not recorded the condition. */
    String condition(String name) {
        return results.conditions().getOrDefault(name, "");
    }

    /** The first release recorded none. */
    boolean hasConditions() {
        return !results.conditions().isEmpty();
    }

    /** Says which seconds its latencies cover, and warns if that is under half of the test. */
    Block latencySpan() {
        double start = results.test().warmUp();
        double end = results.test().timeLimit().doubleValue();
        String seconds = "seconds " + Numbers.format(start) + " to " + Numbers.format(end) + " of each test.";
        if (start <= end / 2) {
            return new Block.Paragraph("Latencies cover " + seconds);
        }
        String span = start < end ? "Latencies cover only " + seconds : "The warm-up leaves no latencies.";
        return new Block.Warning("A long warm-up", span + " Lower --warm-up, or raise --time-limit.");
    }

    /** The columns of {@code sweep.csv} whose positions scripts may rely on. Latencies are in milliseconds. */
    record FixedColumns(double achieved, double missing, String limit, double p50, double p95, double p99,
                        @JsonProperty("p99.9") double p999, double max, Long ok, Long fail, Long info,
                        @JsonProperty("messages-per-operation") double messages,
                        @JsonProperty("node-cpu-us-per-op") double cpu, Verdict valid, String remark) {
    }

    FixedColumns fixedColumns() {
        LatencyResult.Percentiles latency = results.latency().all().orNaN();
        String remark = latency.count() > 0 ? "" : NO_LATENCIES;
        return new FixedColumns(get(SweepFigure.THROUGHPUT), missing(), limit(),
                latency.p50(), latency.p95(), latency.p99(), latency.p999(), latency.max(),
                stats().map(StatsResult::okCount).orElse(null), stats().map(StatsResult::failCount).orElse(null),
                stats().map(StatsResult::infoCount).orElse(null),
                get(SweepFigure.MESSAGES), get(SweepFigure.CPU), valid(), remark);
    }
}
