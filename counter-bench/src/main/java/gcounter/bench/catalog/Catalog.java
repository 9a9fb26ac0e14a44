package gcounter.bench.catalog;

import gcounter.bench.catalog.Question.Baselines;
import gcounter.bench.results.Score;
import java.util.List;
import java.util.Map;

/** The list of the report's questions, and the names that it gives to the baselines. */
public final class Catalog {
    static final List<String> TAIL = List.of("p50", "p99", "p99.9");

    private static final List<String> MEAN = List.of(Score.MEAN);
    private static final Baselines PATH =
            new Baselines("path", "node", "the lock-free add path", List.of("lock", "synchronized"), "the best mutex");
    private static final Baselines NODE =
            new Baselines("node", "counter", "the whole node", List.of("mutex", "locked", "cas_per_add"), "");
    private static final Baselines IDLE =
            new Baselines("idle", "park", "the parked node", List.of("yield", "spin"), "one that yields or spins");
    private static final Baselines NONE = new Baselines("", "", "", List.of(), "");

    private static final Map<String, String> DESCRIPTIONS = Map.of(
            "mutex-node", "group commit under one lock",
            "locked-node", "the same flusher with a locked hand-over",
            "cas-per-add-node", "the usual solution, one CAS for each add",
            "commit-node", "the least that keeps the promise",
            "floor-node", "answers from memory and stores nothing",
            "adder+queue", "lock-free too, with an object for each add");

    /** The throughput of the add path over the number of handlers. */
    public static final Question ADD_PATH = new Question("add-path", "The contended add path", "%s",
            "AddPathBenchmark", Map.of("burst", "1"), MEAN, PATH, "{threads} handlers", "ops/us",
            List.of("4 handlers", "1 handler", "2 handlers", "16 handlers"));

    private static final List<Question> ALL = List.of(
            ADD_PATH,
            new Question("add-path-bursts", "The add path, with 64 adds in each operation", "%s, bursts of 64",
                    "AddPathBenchmark", Map.of("burst", "64"), MEAN, PATH, "{threads} handlers", "ops/us",
                    List.of("4 handlers")),
            new Question("node", "Requests through a whole node", "Rate: %s", "NodeBenchmark", Map.of(), MEAN,
                    NODE, "{mix}, {window} in flight", "ops/s",
                    List.of("adds, 4096 in flight", "adds, 64 in flight", "mixed, 4096 in flight")),
            new Question("group-commit", "128 adds in flight, by the store's round trip", "Rate: store at %s",
                    "StoreBenchmark", Map.of(), MEAN, NODE, "{storeMicros} µs", "ops/s", List.of("1000 µs")),
            new Question("one-add", "One add at a time", "Latency of one add, %s", "OneAddBenchmark", Map.of(), TAIL,
                    NODE, "", "us/op", List.of("p50")),
            cold("cold", "A cold node at 900 requests/s", "CPU while cold", Score.CPU),
            cold("cold-started", "A cold node, including its start", "CPU while cold, with the start", "started"),
            cold("cold-start", "From the start to init_ok", "CPU until init_ok", "start"),
            cold("cold-latency", "Latency of a cold node", "Latency while cold, p50", "p50"),
            new Question("wake-up", "An add that finds the node idle", "Latency after a pause, %s",
                    "IdleBenchmark.add", Map.of(), TAIL, IDLE, "", "us/op", List.of("p50")),
            new Question("idle-cpu", "The cost of an idle node", "CPU while idle", "IdleBenchmark.nap", Map.of(),
                    List.of(Score.CPU), IDLE, "", "", List.of("")));

    private Catalog() {}

    /** The questions, in the order of the report. */
    public static List<Question> all() {
        return ALL;
    }

    /** The baselines of a score's benchmark. Their parameter is empty if no question is about that benchmark. */
    public static Baselines baselinesOf(Score score) {
        return ALL.stream().filter(question -> score.isOf(question.benchmark(), Map.of())).findFirst()
                .map(Question::baselines).orElse(NONE);
    }

    /** The name of a variant in the overview. A whole node goes by the name of its launcher. */
    public static String nameOf(Baselines baselines, String variant) {
        return baselines.equals(NODE) ? variant.replace('_', '-') + "-node" : variant;
    }

    /** A baseline's name, with its description if it has one. */
    public static String describe(String baseline) {
        return baseline + (DESCRIPTIONS.containsKey(baseline) ? " (" + DESCRIPTIONS.get(baseline) + ")" : "");
    }

    private static Question cold(String id, String heading, String label, String figure) {
        return new Question(id, heading, label, "ColdBenchmark", Map.of(), List.of(figure), NODE, "", "", List.of(""));
    }
}
