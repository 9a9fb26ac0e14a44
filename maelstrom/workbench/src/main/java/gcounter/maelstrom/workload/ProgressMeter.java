package gcounter.maelstrom.workload;

import gcounter.maelstrom.console.ProgressSnapshot;
import java.util.Arrays;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Measures the recent rate and latency, and publishes a snapshot every tenth of a second for the progress thread.
 * Conductor's thread only, except for {@link #latest}.
 *
 * <p>Rate and latency are measured over a window of half a second, so several snapshots in a row show the same pace.
 * Times are nanoseconds.
 */
public final class ProgressMeter {
    private static final long SNAPSHOT_INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WINDOW = TimeUnit.MILLISECONDS.toNanos(500);
    private static final double NANOS_PER_MILLI = 1e6;
    /** The sample size. A larger sample would delay the conductor. */
    private static final int SAMPLE_SIZE = 2000;

    private final Histogram latencies = new Histogram(TimeUnit.MINUTES.toNanos(10), 2);
    /** By node, as in {@link ProgressSnapshot.Pace#lags}. */
    private final Long[] lags;
    private volatile ProgressSnapshot latest = ProgressSnapshot.initial();
    private ProgressSnapshot.Pace pace = ProgressSnapshot.Pace.NONE;
    private long nextSnapshotAt;
    private long origin;
    private Totals atWindowStart = new Totals(0, 0, 0, 0);

    /**
     * The history's totals at one moment.
     *
     * @param okOperations    how many operations had succeeded
     * @param endedOperations how many had ended, with any outcome
     * @param acknowledgedSum the sum of the acknowledged adds
     */
    private record Totals(long time, long okOperations, int endedOperations, long acknowledgedSum) {
    }

    public ProgressMeter(int nodes) {
        lags = new Long[nodes];
    }

    /** Takes a snapshot if it is time for one. */
    public void update(long now, Supplier<ProgressSnapshot> snapshot) {
        if (now >= nextSnapshotAt) {
            latest = snapshot.get();
            nextSnapshotAt = now + SNAPSHOT_INTERVAL;
        }
    }

    /**
     * The rate and latency in the last complete half second.
     *
     * @param origin the time from which the history counts its times, on the clock of {@code now}
     */
    public ProgressSnapshot.Pace pace(History history, long origin, long now) {
        if (origin != this.origin) { // the clients have begun, and the time before must not dilute their rate
            this.origin = origin;
            atWindowStart = new Totals(origin, 0, 0, 0);
            pace = ProgressSnapshot.Pace.NONE;
        }
        long elapsed = now - atWindowStart.time();
        if (elapsed >= WINDOW) {
            long okOperations = history.count(Outcome.OK);
            long okInWindow = okOperations - atWindowStart.okOperations();
            double rate = okInWindow * (double) TimeUnit.SECONDS.toNanos(1) / elapsed;
            sample(history);
            pace = new ProgressSnapshot.Pace(rate, latencyMillis(50), latencyMillis(99),
                    Collections.unmodifiableList(Arrays.asList(lags.clone())));
            atWindowStart = new Totals(now, okOperations, history.ended(), history.acknowledged());
        }
        return pace;
    }

    /** Samples the latencies and the staleness of the operations that ended in the window. */
    private void sample(History history) {
        latencies.reset();
        Arrays.fill(lags, null);
        int first = atWindowStart.endedOperations();
        int step = 1 + (history.ended() - first) / SAMPLE_SIZE;
        for (int place = first; place < history.ended(); place += step) {
            int row = history.endedIn(place);
            if (history.outcome(row) == Outcome.OK) {
                recordLatency(history.completed(row) - history.intended(row));
                boolean beganInWindow = history.invoked(row) >= atWindowStart.time() - origin;
                if (history.operation(row) != Operation.ADD && beganInWindow) {
                    recordLag(history.node(row), atWindowStart.acknowledgedSum() - history.value(row));
                }
            }
        }
    }

    private void recordLatency(long nanos) {
        latencies.recordValue(Math.clamp(nanos, 0, latencies.getHighestTrackableValue()));
    }

    /** Keeps the node's largest lag. A read that is ahead has a lag of 0. */
    private void recordLag(int node, long lag) {
        long largest = lags[node] == null ? 0 : lags[node];
        lags[node] = Math.max(largest, lag);
    }

    /** Returns NaN if the sample is empty. */
    private double latencyMillis(double percentile) {
        if (latencies.getTotalCount() == 0) {
            return Double.NaN;
        }
        return latencies.getValueAtPercentile(percentile) / NANOS_PER_MILLI;
    }

    public long nextDue() {
        return nextSnapshotAt;
    }

    public ProgressSnapshot latest() {
        return latest;
    }
}
