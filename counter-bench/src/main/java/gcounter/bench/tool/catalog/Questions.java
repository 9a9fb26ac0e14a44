package gcounter.bench.tool.catalog;

import gcounter.bench.tool.catalog.Question.Cases;
import java.util.List;
import java.util.Map;

/** The list of the report's questions. Stateless. */
public final class Questions {
    static final List<String> TAIL = List.of(Description.P50, Description.P99, "p99.9");
    private static final List<String> SCORE = List.of(Description.SCORE);
    private static final List<String> NODE_CPU = List.of(AuxCounter.NODE_CPU);

    private static final Cases HANDLERS = Cases.named("{threads} handlers").where("sink", "")
            .headline(Map.of("threads", "4"));
    private static final Cases PARSING_HANDLERS = Cases.named("{threads} handlers").where("sink", "")
            .headline(Map.of("threads", "2"))
            .headline(Map.of());
    private static final Cases FLOODS = Cases.named("{mix}, {cores} cores")
            .headline(Map.of("mix", "mixed", "cores", "all"))
            .headline(Map.of());
    private static final Cases WINDOWS = Cases.named("{mix}, {window} in flight")
            .headline(Map.of("mix", "adds", "window", "4096"))
            .headline(Map.of("mix", "adds", "window", "64"))
            .headline(Map.of("mix", "mixed", "window", "4096"));

    static final Question CONTENTION = new Question("contention", "Contention: handlers that parse", "%s, parsing",
            Catalog.CONTENTION, SCORE, "ops/us", PARSING_HANDLERS.where("burst", "1"));
    static final Question CONTENTION_BURSTS = new Question("contention-bursts",
            "Contention, with 64 adds in each operation", "%s, parsing, bursts of 64",
            Catalog.CONTENTION, SCORE, "ops/us", PARSING_HANDLERS.where("burst", "64"));
    /** The throughput of the add path over the number of handlers. */
    public static final Question ADD_PATH = new Question("add-path", "The hand-over alone", "%s",
            Catalog.ADD_PATH, SCORE, "ops/us", HANDLERS.where("burst", "1").headline(Map.of()));
    static final Question BURSTS = new Question("add-path-bursts",
            "The hand-over alone, with 64 adds in each operation",
            "%s, bursts of 64", Catalog.ADD_PATH, SCORE, "ops/us", HANDLERS.where("burst", "64")
                    .headline(Map.of("threads", "1"))
                    .headline(Map.of("threads", "2"))
                    .headline(Map.of("threads", "16")));
    public static final Question CHECKSUM = new Question("add-path-checksum",
            "The hand-over alone, with the checksum as its sink", "%s, checksum", Catalog.ADD_PATH, SCORE, "ops/us",
            Cases.named("{threads} handlers, {burst} at a time").where("sink", "checksum")
                    .headline(Map.of("threads", "4")).headline(Map.of()));
    static final Question DELAY = new Question("add-path-delay", "An add's way to the flusher, beside busy handlers",
            "Beside busy handlers", Catalog.DELAY, TAIL, "us/op", Cases.ONE);
    /** The rate of a whole node in a flood. */
    public static final Question FLOOD = new Question("flood", "A flood through a whole node", "Flood (%s)",
            Catalog.FLOOD, SCORE, "ops/s", FLOODS.where("compiler", ""));
    static final Question FLOOD_CPU = new Question("flood-cpu", "The node's CPU time in a flood", "Flood (%s)",
            Catalog.FLOOD, NODE_CPU, "", FLOODS.where("compiler", ""));
    public static final Question C2_FLOOD = new Question("flood-c2",
            "A flood with the optimising compiler on all sides",
            "Flood with C2 (%s)", Catalog.FLOOD, SCORE, "ops/s", FLOODS.where("compiler", "c2"));
    static final Question C2_FLOOD_CPU = new Question("flood-c2-cpu",
            "The node's CPU time in a flood, with the optimising compiler on all sides", "Flood with C2 (%s)",
            Catalog.FLOOD, NODE_CPU, "", FLOODS.where("compiler", "c2"));
    static final Question NODE = new Question("node", "Requests through a whole node", "Requests (%s)",
            Catalog.NODE, SCORE, "ops/s", WINDOWS);
    static final Question STORE = new Question("group-commit",
            "Batching: 128 adds in flight, by the store's round trip",
            "128 adds, store at %s", Catalog.STORE, SCORE, "ops/s",
            Cases.named("{storeMicros} µs").headline(Map.of("storeMicros", "1000")));
    static final Question ARRIVAL = new Question("slow-store", "Independent clients and a slow store",
            "Slow store ({store})", Catalog.ARRIVAL, List.of(Description.P50, Description.P99), "", Cases.ONE);
    static final Question ONE_ADD = new Question("one-add", "One add at a time", "One add",
            Catalog.ONE_ADD, TAIL, "us/op", Cases.ONE);
    static final Question COLD = cold("cold", "A cold node at 900 requests/s", AuxCounter.CPU);
    static final Question COLD_WITH_START =
            cold("cold-started", "A cold node, including its start", AuxCounter.STARTED);

    /** All questions, in the order of the report, which follows that of the {@link Topic}s. */
    public static final List<Question> ALL = List.of(
            FLOOD,
            FLOOD_CPU,
            C2_FLOOD,
            C2_FLOOD_CPU,
            NODE,
            new Question("node-cpu", "The node's CPU time for a request", "Requests (%s)",
                    Catalog.NODE, NODE_CPU, "", WINDOWS),
            STORE,
            ARRIVAL,
            ONE_ADD,
            COLD,
            COLD_WITH_START,
            cold("cold-start", "From the start to init_ok", AuxCounter.START),
            cold("cold-latency", "Latency of a cold node", Description.P50),
            CONTENTION,
            CONTENTION_BURSTS,
            new Question("parser", "Parsing a request", "One line",
                    Catalog.PARSER, SCORE, "ns/op", Cases.ONE),
            new Question("wake-up", "An add that finds the node idle", "After a pause",
                    Catalog.WAKE_UP, TAIL, "us/op", Cases.ONE),
            new Question("idle-cpu", "The cost of an idle node", "Idle",
                    Catalog.NAP, List.of(AuxCounter.CPU), "", Cases.ONE),
            ADD_PATH,
            BURSTS,
            CHECKSUM,
            DELAY);

    private Questions() {}

    private static Question cold(String id, String heading, String figure) {
        return new Question(id, heading, "Cold", Catalog.COLD, List.of(figure), "", Cases.ONE);
    }
}
