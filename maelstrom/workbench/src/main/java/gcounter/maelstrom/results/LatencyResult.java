package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.check.LatencySummary;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * The latencies of successful operations, from the scheduled start to the reply. The final reads and the warm-up are
 * left out.
 *
 * @param unit      always {@code ms}
 * @param add       the latencies of adds
 * @param read      the latencies of reads
 * @param all       the latencies of adds and reads together
 * @param workbench the part that is the workbench's own delay; null under Maelstrom, and before version 1.2.0
 */
public record LatencyResult(String unit, Percentiles add, Percentiles read, Percentiles all, DelayResult workbench) {
    private static final double NANOS_PER_MICRO = 1000;
    private static final double MICROS_PER_MILLI = 1000;

    public LatencyResult {
        add = Objects.requireNonNullElse(add, Percentiles.UNMEASURED);
        read = Objects.requireNonNullElse(read, Percentiles.UNMEASURED);
        all = Objects.requireNonNullElse(all, Percentiles.UNMEASURED);
    }

    public static LatencyResult of(LatencySummary summary, DelayResult workbench) {
        return new LatencyResult("ms", Percentiles.of(summary.adds()), Percentiles.of(summary.reads()),
                Percentiles.of(summary.all()), workbench);
    }

    /** A number of operations, and their latencies in milliseconds. Without operations, the file has zeros. */
    public record Percentiles(long count, double p50, double p95, double p99, @JsonProperty("p99.9") double p999,
                              double max) {
        /** No operations, and NaN for every latency. */
        public static final Percentiles UNMEASURED =
                new Percentiles(0, Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

        static Percentiles of(Histogram nanos) {
            return new Percentiles(nanos.getTotalCount(),
                    millis(nanos.getValueAtPercentile(50)),
                    millis(nanos.getValueAtPercentile(95)),
                    millis(nanos.getValueAtPercentile(99)),
                    millis(nanos.getValueAtPercentile(99.9)),
                    millis(nanos.getMaxValue()));
        }

        /** Replaces the zeros that stand for no operations with NaN. */
        public Percentiles orNaN() {
            return count == 0 ? UNMEASURED : this;
        }
    }

    private static double millis(long nanos) {
        return Math.round(nanos / NANOS_PER_MICRO) / MICROS_PER_MILLI;
    }
}
