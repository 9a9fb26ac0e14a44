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
 */
public final class ProgressMeter {
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WINDOW = TimeUnit.MILLISECONDS.toNanos(500);
    private static final double NANOS_PER_MILLI = 1e6;
    /** The sample size. A larger sample would delay the conductor. */
    private static final int SAMPLE_SIZE = 2000;

    private final Histogram latencies = new Histogram(TimeUnit.MINUTES.toNanos(10), 2);
    private final Long[] lags;
    private volatile ProgressSnapshot latest = ProgressSnapshot.initial();
    private ProgressSnapshot.Pace pace = ProgressSnapshot.Pace.NONE;
    private long next;
    private long windowStart;
    private long windowCount;
    private int windowEnded;
    private long windowAcknowledged;

    public ProgressMeter(int nodes) {
        lags = new Long[nodes];
    }

    /** Takes a snapshot if it is time for one. */
    public void update(long now, Supplier<ProgressSnapshot> snapshot) {
        if (now >= next) {
            latest = snapshot.get();
            next = now + INTERVAL;
        }
    }

    /**
     * The rate and latency in the last complete half second.
     *
     * @param start the origin of the history's times
     */
    public ProgressSnapshot.Pace pace(History history, long start, long now) {
        if (now - windowStart >= WINDOW) {
            long ok = history.count(Outcome.OK);
            double rate = (ok - windowCount) * (double) TimeUnit.SECONDS.toNanos(1) / (now - windowStart);
            sample(history, windowStart - start);
            boolean none = latencies.getTotalCount() == 0;
            pace = new ProgressSnapshot.Pace(rate,
                    none ? Double.NaN : latencies.getValueAtPercentile(50) / NANOS_PER_MILLI,
                    none ? Double.NaN : latencies.getValueAtPercentile(99) / NANOS_PER_MILLI,
                    Collections.unmodifiableList(Arrays.asList(lags.clone())));
            windowStart = now;
            windowCount = ok;
            windowEnded = history.ended();
            windowAcknowledged = history.acknowledged();
        }
        return pace;
    }

    /** Samples the latencies and the staleness of the operations that ended in the last half second. */
    private void sample(History history, long begin) {
        latencies.reset();
        Arrays.fill(lags, null);
        int step = 1 + (history.ended() - windowEnded) / SAMPLE_SIZE;
        for (int place = windowEnded; place < history.ended(); place += step) {
            int row = history.endedIn(place);
            if (history.outcome(row) == Outcome.OK) {
                long taken = Math.max(0, history.completed(row) - history.intended(row));
                latencies.recordValue(Math.min(taken, latencies.getHighestTrackableValue()));
                if (history.operation(row) != Operation.ADD && history.invoked(row) >= begin) {
                    long lag = Math.max(0, windowAcknowledged - history.value(row));
                    lags[history.node(row)] = Math.max(lag, lags[history.node(row)] == null ? 0
                            : lags[history.node(row)]);
                }
            }
        }
    }

    public long nextDue() {
        return next;
    }

    public ProgressSnapshot latest() {
        return latest;
    }
}
