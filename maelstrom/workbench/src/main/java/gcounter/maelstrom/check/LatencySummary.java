package gcounter.maelstrom.check;

import com.google.common.collect.ImmutableMap;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/**
 * The latency distribution of a test's successful operations. Latency counts from the scheduled start, so it includes
 * the wait for a free client. The final reads and the warm-up are left out.
 */
public final class LatencySummary {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long LONGEST = TimeUnit.HOURS.toNanos(1);

    private final Histogram adds = histogram("add");
    private final Histogram reads = histogram("read");
    private final Histogram all = histogram("all");
    private long end;

    /** @param warmUp how long the nodes warmed up, in nanoseconds since the test's start */
    public LatencySummary(History history, long warmUp) {
        for (int row = 0; row < history.size(); row++) {
            Operation operation = history.operation(row);
            if (operation != Operation.FINAL_READ && history.outcome(row) == Outcome.OK
                    && history.intended(row) >= warmUp) {
                long completed = history.completed(row);
                (operation == Operation.ADD ? adds : reads)
                        .recordValue(Math.min(completed - history.intended(row), LONGEST));
                end = Math.max(end, completed);
            }
        }
        all.add(adds);
        all.add(reads);
    }

    private static Histogram histogram(String tag) {
        Histogram histogram = new Histogram(LONGEST, 3);
        histogram.setTag(tag);
        return histogram;
    }

    /** Counts and percentiles in milliseconds, for adds, reads and both. */
    public Map<String, Object> results() {
        Map<String, Object> latencies = new LinkedHashMap<>();
        latencies.put("unit", "ms");
        List.of(adds, reads, all).forEach(histogram -> latencies.put(histogram.getTag(), summary(histogram)));
        return latencies;
    }

    private static Map<String, Object> summary(Histogram histogram) {
        return ImmutableMap.of(
                "count", histogram.getTotalCount(),
                "p50", millis(histogram.getValueAtPercentile(50)),
                "p95", millis(histogram.getValueAtPercentile(95)),
                "p99", millis(histogram.getValueAtPercentile(99)),
                "p99.9", millis(histogram.getValueAtPercentile(99.9)),
                "max", millis(histogram.getMaxValue()));
    }

    private static double millis(long nanos) {
        return Math.round(nanos / NANOS_PER_MILLI * 1000) / 1000.0;
    }

    /**
     * Writes an HdrHistogram log with one interval and three histograms: all operations, adds and reads. The first has
     * no tag, because HdrHistogram's tools read the untagged histogram by default.
     */
    public void write(Path file) throws IOException {
        try (PrintStream out = new PrintStream(Files.newOutputStream(file), false, StandardCharsets.UTF_8)) {
            HistogramLogWriter log = new HistogramLogWriter(out);
            log.outputLogFormatVersion();
            log.outputLegend();
            Histogram untagged = all.copy();
            untagged.setTag(null);
            List.of(untagged, adds, reads).forEach(
                    histogram -> log.outputIntervalHistogram(0, end / NANOS_PER_SECOND, histogram));
        }
    }
}
