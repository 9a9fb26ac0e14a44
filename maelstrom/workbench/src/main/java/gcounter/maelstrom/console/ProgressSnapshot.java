package gcounter.maelstrom.console;

import java.util.List;
import java.util.Locale;

/**
 * The progress of a test at one moment. Immutable: the conductor creates it, and the progress thread shows it.
 *
 * @param phase   the phase of the test; empty while clients send operations
 * @param seconds how long the test has run
 * @param total   how long it is going to run at least. Waiting for replies may take it beyond its plan
 * @param pace    the recent rate and latency
 * @param faults  the active faults; empty if there are none
 */
public record ProgressSnapshot(String phase, double seconds, double total, long ok, long fail, long info, Pace pace,
                       String faults) {
    public ProgressSnapshot {
        total = Math.max(total, seconds);
    }

    /**
     * Rate and latency in the last half second.
     *
     * @param rate successful operations per second
     * @param p50  their median latency in milliseconds, or NaN if there were none
     * @param p99  the 99th percentile of their latency
     * @param lags for each node, how far its stalest read was below the sum acknowledged before this half second; null
     *             if it answered no read
     */
    public record Pace(double rate, double p50, double p99, List<Long> lags) {
        public static final Pace NONE = new Pace(0, Double.NaN, Double.NaN, List.of());
    }

    public static ProgressSnapshot initial() {
        return new ProgressSnapshot("starting", 0, 1, 0, 0, 0, Pace.NONE, "");
    }

    /** The time and the summary. */
    String line() {
        return String.format(Locale.ROOT, "%4.0f/%.0f s  %s", seconds, total, summary());
    }

    /** Phase, rate, latency, counts and faults. Empty parts are left out. */
    String summary() {
        StringBuilder text = new StringBuilder();
        if (!phase.isEmpty()) {
            text.append(phase).append("  ");
        }
        text.append(String.format(Locale.ROOT, "%,.0f op/s  ", pace.rate()));
        if (!Double.isNaN(pace.p50())) {
            text.append("p50 ").append(millis(pace.p50())).append("  p99 ").append(millis(pace.p99())).append(" ms  ");
        }
        text.append(String.format(Locale.ROOT, "ok %,d", ok));
        if (fail > 0) {
            text.append(String.format(Locale.ROOT, "  fail %,d", fail));
        }
        if (info > 0) {
            text.append(String.format(Locale.ROOT, "  info %,d", info));
        }
        return faults.isEmpty() ? text.toString() : text + "  [" + faults + "]";
    }

    private static String millis(double value) {
        return String.format(Locale.ROOT, value < 1 ? "%.2f" : value < 100 ? "%.1f" : "%.0f", value);
    }
}
