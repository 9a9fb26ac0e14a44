package gcounter.maelstrom.report;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Collects the latencies of adds or of reads for the charts: percentiles per interval, the overall distribution, and a
 * sample of points. Latency counts from the scheduled start. Operations must be added in the order of the history,
 * because only the current interval has a histogram.
 */
final class Latencies {
    static final double[] PERCENTILES = {50, 99, 99.9, 100};

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST = TimeUnit.HOURS.toNanos(1);
    private static final int POINTS = 3000;
    private static final int TICKS_PER_HALF = 5;

    private final Intervals intervals;
    private final Histogram all = new Histogram(LONGEST, 3);
    private final Histogram current = new Histogram(LONGEST, 3);
    private final double[][] percentiles = new double[PERCENTILES.length][];
    private final List<double[]> points = new ArrayList<>();
    private final long every;
    private int interval;

    /** @param operations the number of adds and reads together */
    Latencies(Intervals intervals, long operations) {
        this.intervals = intervals;
        every = 1 + operations / POINTS;
        for (int i = 0; i < percentiles.length; i++) {
            percentiles[i] = new double[intervals.count()];
            Arrays.fill(percentiles[i], Double.NaN);
        }
    }

    /** Records an operation if it succeeded. */
    void add(History history, int row) {
        if (history.outcome(row) != Outcome.OK) {
            return;
        }
        long intended = history.intended(row);
        long taken = Math.clamp(history.completed(row) - intended, 0, LONGEST);
        int place = intervals.of(intended);
        if (place != interval) {
            finish();
            interval = place;
        }
        current.recordValue(taken);
        if (row % every == 0) {
            points.add(new double[] {intended / NANOS, taken / NANOS_PER_MILLI});
        }
    }

    /** Closes the current interval. Call it after the last operation. */
    Latencies finish() {
        if (current.getTotalCount() > 0) {
            for (int i = 0; i < PERCENTILES.length; i++) {
                percentiles[i][interval] = current.getValueAtPercentile(PERCENTILES[i]) / NANOS_PER_MILLI;
            }
            all.add(current);
            current.reset();
        }
        return this;
    }

    long count() {
        return all.getTotalCount();
    }

    /** The series of {@code PERCENTILES[place]}, in milliseconds. */
    double[] percentile(int place) {
        return percentiles[place];
    }

    /** The sampled operations as two rows: start in seconds, and latency in milliseconds. */
    double[][] points() {
        return new double[][] {points.stream().mapToDouble(point -> point[0]).toArray(),
            points.stream().mapToDouble(point -> point[1]).toArray()};
    }

    double[][] distribution() {
        return distribution(all);
    }

    /**
     * Converts a histogram to two rows: rarity and milliseconds. A rarity of n means that one operation in n took
     * longer, so it is 2 for the median and 100 for the 99th percentile.
     */
    static double[][] distribution(Histogram histogram) {
        DoubleStream.Builder rarities = DoubleStream.builder();
        DoubleStream.Builder millis = DoubleStream.builder();
        for (HistogramIterationValue value : histogram.percentiles(TICKS_PER_HALF)) {
            double slower = 1 - value.getPercentileLevelIteratedTo() / 100;
            rarities.add(Math.min(histogram.getTotalCount(), 1 / slower));
            millis.add(value.getValueIteratedTo() / NANOS_PER_MILLI);
        }
        return new double[][] {rarities.build().toArray(), millis.build().toArray()};
    }
}
