package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/**
 * The latency distribution of a test's successful operations. Latency counts from the scheduled start, so it includes
 * the wait for a free client. The final reads and the warm-up are left out.
 */
public final class LatencySummary {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long LONGEST = TimeUnit.HOURS.toNanos(1);

    private final Histogram adds = histogram("add");
    private final Histogram reads = histogram("read");
    private final Histogram all = histogram(null);
    private long end;

    /** Makes an empty summary, for operations that have no {@link History}. */
    public LatencySummary() {
    }

    /** @param warmUp how long the nodes warmed up, in nanoseconds since the test's start */
    public LatencySummary(History history, long warmUp) {
        for (int row = 0; row < history.size(); row++) {
            Operation operation = history.operation(row);
            if (operation != Operation.FINAL_READ && history.outcome(row) == Outcome.OK
                    && history.intended(row) >= warmUp) {
                long completed = history.completed(row);
                record(operation == Operation.ADD, completed - history.intended(row));
                end = Math.max(end, completed);
            }
        }
    }

    /** Adds the latency of an add or a read. */
    public void record(boolean isAdd, long nanos) {
        long bounded = Math.min(nanos, LONGEST);
        (isAdd ? adds : reads).recordValue(bounded);
        all.recordValue(bounded);
    }

    private static Histogram histogram(String tag) {
        Histogram histogram = new Histogram(LONGEST, 3);
        histogram.setTag(tag);
        return histogram;
    }

    /** The latencies of adds, in nanoseconds. */
    public Histogram adds() {
        return adds;
    }

    /** The latencies of reads, in nanoseconds. */
    public Histogram reads() {
        return reads;
    }

    /** The latencies of adds and reads, in nanoseconds. */
    public Histogram all() {
        return all;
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
            List.of(all, adds, reads).forEach(
                    histogram -> log.outputIntervalHistogram(0, end / NANOS_PER_SECOND, histogram));
        }
    }
}
