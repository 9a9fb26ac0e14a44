package gcounter.bench.jmh.results;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.util.MultisetStatistics;
import org.openjdk.jmh.util.Statistics;

/** The sampled times of single operations: those of one iteration, or of several together. Immutable. */
final class Histogram {
    /** Readings this close to each other count as one, because a timer's ticks are rounded to nanoseconds. */
    private static final double JITTER = 1.03;

    private final List<Bucket> buckets;

    /** A time, and the number of operations that took it. JMH writes it as an array. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    @JsonPropertyOrder({"time", "count"})
    record Bucket(double time, double count) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Histogram(List<Bucket> buckets) {
        this.buckets = buckets;
    }

    static Histogram merge(Stream<Histogram> parts) {
        return new Histogram(parts.flatMap(part -> part.buckets.stream()).toList());
    }

    Statistics statistics() {
        MultisetStatistics all = new MultisetStatistics();
        buckets.forEach(bucket -> all.addValue(bucket.time, Math.round(bucket.count)));
        return all;
    }

    /**
     * Returns the step of the timer beside a time: the gap to the next reading above or below it. A gap that is longer
     * than the shortest reading can't be a single step, and counts as 0.
     */
    double tickAt(double time) {
        double[] times = buckets.stream().mapToDouble(Bucket::time).distinct().sorted().toArray();
        double shortest = Arrays.stream(times).filter(each -> each > 0).findFirst().orElse(0);
        double tick = 0;
        for (int i = 1; i < times.length; i++) {
            double gap = times[i] - times[i - 1];
            boolean isBeside = times[i - 1] <= time * JITTER && time <= times[i] * JITTER;
            if (isBeside && gap <= shortest * JITTER) {
                tick = Math.max(tick, gap);
            }
        }
        return tick;
    }
}
