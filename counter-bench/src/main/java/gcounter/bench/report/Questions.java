package gcounter.bench.report;

import gcounter.bench.experiment.Quantity;
import gcounter.bench.report.Question.Field;
import java.util.List;
import java.util.Map;

/** The questions, in the order of the report. */
public final class Questions {
    private static final List<String> MEAN = List.of(Score.MEAN);
    private static final List<String> TAIL = List.of("p50", "p99", "p99.9");

    private static final Quantity LATENCY =
            new Quantity("latency", "has", "more latency", "less latency", false);
    private static final Quantity CPU_TIME =
            new Quantity("CPU time", "takes", "more CPU time", "less CPU time", false);

    private static final Field PATH = new Field("path", "node", List.of("lock", "synchronized"), "mutex");
    private static final Field NODE = new Field("node", "counter", List.of("mutex", "cas_per_add"), "baseline");
    private static final Field IDLE = new Field("idle", "park", List.of("yield", "spin"), "other strategy");

    /** How adds fare by the number of handlers. */
    public static final Question ADD_PATH = new Question("add-path", "The contended add path", "AddPathBenchmark",
            Map.of("burst", "1"), MEAN, PATH, "{threads} handlers", Quantity.SPEED, "adds/µs", false,
            List.of("4 handlers"));

    private Questions() {}

    public static List<Question> all() {
        return List.of(
                ADD_PATH,
                new Question("add-path-bursts", "The add path, 64 adds handed over at once", "AddPathBenchmark",
                        Map.of("burst", "64"), MEAN, PATH, "{threads} handlers", Quantity.SPEED,
                        "bursts/µs", false, List.of("4 handlers")),
                new Question("group-commit", "Adds with 128 under way, against the store's round trip",
                        "StoreBenchmark", Map.of(), MEAN, NODE, "{storeMicros} µs", Quantity.SPEED, "adds/s",
                        true, List.of("1000 µs")),
                new Question("wake-up", "An add that finds the node idle", "IdleBenchmark.add", Map.of(), TAIL, IDLE,
                        "", LATENCY, "µs", false, List.of("p50")),
                new Question("idle-cpu", "What an idle node costs", "IdleBenchmark.nap", Map.of(),
                        List.of(Score.CPU), IDLE, "", CPU_TIME, "cores", false, List.of("")),
                new Question("node", "Requests through a whole node", "NodeBenchmark",
                        Map.of(), MEAN, NODE, "{mix}, {window} under way", Quantity.SPEED, "requests/s", true,
                        List.of("adds, 4096 under way", "adds, 64 under way", "mixed, 4096 under way")),
                new Question("one-add", "One add at a time", "OneAddBenchmark", Map.of(), TAIL,
                        NODE, "", LATENCY, "µs", true, List.of("p50")),
                cold("cold", "A cold node at 900 requests/s", Score.CPU, CPU_TIME, "µs of CPU for a request"),
                cold("cold-started", "The same, start included", "started", CPU_TIME, "µs of CPU for a request"),
                cold("cold-start", "From the start to init_ok", "start", CPU_TIME, "ms of CPU"),
                cold("cold-latency", "Latency of a cold node, p50", "p50", LATENCY, "µs"));
    }

    /** The parameter in which a benchmark's contenders differ; empty when no question is asked of it. */
    public static Field fieldOf(Score score) {
        return all().stream().filter(question -> score.isOf(question.benchmark(), Map.of())).findFirst()
                .map(Question::field).orElse(new Field("", "", List.of(), ""));
    }

    private static Question cold(String id, String heading, String figure, Quantity quantity, String unit) {
        return new Question(id, heading, "ColdBenchmark", Map.of(), List.of(figure), NODE, "", quantity, unit,
                false, List.of(""));
    }
}
