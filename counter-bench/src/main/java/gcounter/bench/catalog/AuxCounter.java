package gcounter.bench.catalog;

import gcounter.bench.results.Score;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A figure that one of our benchmarks measures beside its score. JMH has no units for these, so they are listed here.
 * Less is better in all of them.
 *
 * @param benchmark the start of the benchmark's name
 * @param name      the field in the benchmark
 * @param meaning   a noun, for sentences and tables
 * @param unit      spelled as JMH spells units
 */
public record AuxCounter(String benchmark, String name, String meaning, String unit) {
    public static final String CORES = "cores";

    private static final List<AuxCounter> ALL = List.of(
            new AuxCounter("ColdBenchmark.", Score.CPU, "CPU time per request", "us/op"),
            new AuxCounter("ColdBenchmark.", "started", "CPU time including the start", "us/op"),
            new AuxCounter("ColdBenchmark.", "start", "CPU time until init_ok", "ms"),
            new AuxCounter("ColdBenchmark.", "p50", "p50 latency", "us"),
            new AuxCounter("IdleBenchmark.nap", Score.CPU, "idle CPU time", CORES),
            new AuxCounter("NodeBenchmark.", Score.NODE_CPU, "CPU time per request", "us/op"),
            new AuxCounter("NodeBenchmark.", Score.COLD_CPU, "cold CPU time per request", "us/op"),
            new AuxCounter("maelstrom.load", Score.CPU, "CPU time per operation", "us/op"));

    /** The counters that a score's benchmark has. */
    public static Stream<AuxCounter> of(Score score) {
        String name = score.name();
        return ALL.stream().filter(counter -> name.startsWith(counter.benchmark));
    }

    public static Optional<AuxCounter> of(Score score, String figure) {
        return of(score).filter(counter -> counter.name.equals(figure)).findFirst();
    }
}
