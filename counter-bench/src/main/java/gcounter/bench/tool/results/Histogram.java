package gcounter.bench.tool.results;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.util.MultisetStatistics;
import org.openjdk.jmh.util.Statistics;

/** The sampled times of single operations: those of one iteration, or of several together. Immutable. */
final class Histogram {
    /** The step of the coarsest timer in use, that of Windows, in nanoseconds. */
    private static final double LONGEST_TICK = 100;
    /** Readings are rounded to nanoseconds, so the same number of ticks may be read as two times this far apart. */
    private static final double ROUNDING = 1.5;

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
     * Returns the step of the timer: the smallest one between the readings, and 100 ns at most.
     *
     * @param nanos the length of the unit of the readings and of the result
     */
    double tick(double nanos) {
        double tick = LONGEST_TICK;
        double previous = 0;
        for (double time : buckets.stream().mapToDouble(bucket -> bucket.time * nanos).sorted().toArray()) {
            if (time - previous > ROUNDING) {
                tick = Math.min(tick, time - previous);
                previous = time;
            }
        }
        return (tick + ROUNDING) / nanos;
    }
}
