package gcounter.bench.tool.catalog;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;

/**
 * A row of the published pictures. Each step of a picture switches off one optimisation, and the last step compares the
 * whole node with {@code mutex-node}. The lists are fixed, so a result can't decide whether it is shown.
 *
 * <p>The flusher's thread has no step, because no two nodes differ only in that thread. Immutable.
 *
 * @param params the case of the question
 */
public record PictureRow(Step step, String label, Question question, String figure, Map<String, String> params) {
    /** Each row gets at least this many rounds. */
    public static final int ROUNDS = 7;

    /** The add paths in the manual's table of several handlers, with their descriptions. */
    public static final Map<String, String> RIVALS = ImmutableMap.of(
            "lock", "one lock for all handlers",
            "disruptor", "one Disruptor for all handlers",
            "striped", "a lock for each handler",
            "disruptor-rings", "a Disruptor for each handler");
    /** Some rivals are about as fast as our path, and only a narrow interval can show that. */
    private static final int RIVAL_ROUNDS = 12;

    private static final Step NO_READ =
            new Step("No read before the CAS: no-groups-node against the usual solution", "no_groups", "cas_per_add");
    private static final Step GROUP_COMMIT =
            new Step("Group commit: mutex-node against itself with a CAS for each add", "mutex", "no_groups");
    private static final Step EXTRA_SLOTS =
            new Step("Extra slots: our node against itself with one slot", "counter", "one_slot");
    private static final Step FLAT_COMBINING =
            new Step("Flat combining: our node against itself with --flusher thread", "counter", "own_thread");
    private static final Step RINGS_ALONE =
            new Step("Ring buffers: the add path alone against a queue element for each add", "node", "adder+queue");
    private static final Step RINGS = new Step("Ring buffers: our node against queue-node", "counter", "queue");
    private static final Step NO_LOCK_ALONE =
            new Step("No lock: the add path alone against a lock for each handler", "node", "striped");
    private static final Step NO_LOCK = new Step("No lock: our node against itself with a lock", "counter", "locked");
    private static final Step ALL_TOGETHER =
            new Step("All together: our node against mutex-node", "counter", "mutex");
    private static final String RING_BUFFERS = "A ring buffer for each handler, against a queue element for each add";

    private static final Map<String, String> STORE_AT_1_MS = Map.of("storeMicros", "1000");
    private static final Map<String, String> STORE_AT_20_MS = Map.of("storeMicros", "20000");
    private static final Map<String, String> FOUR_HANDLERS = Map.of("threads", "4");
    private static final Map<String, String> ALL_CORES = Map.of("mix", "mixed", "cores", "all");
    private static final Map<String, String> ONE_CORE = Map.of("mix", "mixed", "cores", "one");

    /** The rows of the large picture. */
    public static final List<PictureRow> ALL = List.of(
            NO_READ.row("Store 1 ms away", Questions.STORE, STORE_AT_1_MS),
            GROUP_COMMIT.row("128 adds in flight", Questions.STORE, STORE_AT_1_MS),
            EXTRA_SLOTS.row("Store 20 ms away", Questions.ARRIVAL, STORE_AT_20_MS),
            FLAT_COMBINING.row("First requests", Questions.COLD, Map.of()),
            RINGS_ALONE.row("4 handlers, single adds", Questions.ADD_PATH, FOUR_HANDLERS),
            RINGS.row("Flood", Questions.FLOOD, ALL_CORES),
            RINGS.row("Flood, optimising compiler", Questions.C2_FLOOD, ALL_CORES),
            RINGS.row("Flood", Questions.FLOOD_CPU, ALL_CORES),
            new PictureRow(NO_LOCK_ALONE, "Beside busy handlers", Questions.DELAY, Description.P99, Map.of()),
            NO_LOCK.row("Flood", Questions.FLOOD, ALL_CORES),
            NO_LOCK.row("Flood, optimising compiler", Questions.C2_FLOOD, ALL_CORES),
            ALL_TOGETHER.row("Flood", Questions.FLOOD, ALL_CORES),
            ALL_TOGETHER.row("Flood, optimising compiler", Questions.C2_FLOOD, ALL_CORES),
            ALL_TOGETHER.row("Flood, one core", Questions.FLOOD, ONE_CORE),
            ALL_TOGETHER.row("Flood", Questions.FLOOD_CPU, ALL_CORES),
            ALL_TOGETHER.row("First requests", Questions.COLD, Map.of()));

    /**
     * The rows of the manual's picture: one for each idea, and more where one figure would mislead. They have the
     * sides of rows of {@link #ALL}, so they need no measurement of their own.
     */
    public static final List<PictureRow> HEADLINES = List.of(
            NO_READ.titled("A key for each node, so no read before the CAS")
                    .row("Store 1 ms away", Questions.STORE, STORE_AT_1_MS),
            GROUP_COMMIT.titled("Group commit: one CAS for all waiting adds")
                    .row("128 adds, store 1 ms away", Questions.STORE, STORE_AT_1_MS),
            EXTRA_SLOTS.titled("Pipelining: several CAS in flight")
                    .row("Store 20 ms away", Questions.ARRIVAL, STORE_AT_20_MS),
            FLAT_COMBINING.titled("Flat combining").row("A new node's first requests", Questions.COLD, Map.of()),
            RINGS_ALONE.titled(RING_BUFFERS).row("4 handlers, with replies", Questions.ADD_PATH, FOUR_HANDLERS),
            RINGS.titled(RING_BUFFERS).row("Whole node, flood", Questions.FLOOD, ALL_CORES),
            RINGS.titled(RING_BUFFERS).row("The same, optimising compiler", Questions.C2_FLOOD, ALL_CORES),
            NO_LOCK.titled("No lock between handler and flusher").row("Flood", Questions.FLOOD, ALL_CORES));

    /** The rows of the manual's table against the mutex. */
    public static final List<PictureRow> AGAINST_MUTEX = List.of(
            ALL_TOGETHER.row("a flood, all cores", Questions.FLOOD, ALL_CORES),
            ALL_TOGETHER.row("a flood, all cores", Questions.FLOOD_CPU, ALL_CORES),
            ALL_TOGETHER.row("a flood, all cores, optimising compiler", Questions.C2_FLOOD, ALL_CORES),
            ALL_TOGETHER.row("a flood, one core", Questions.FLOOD, ONE_CORE),
            ALL_TOGETHER.row("64 adds in flight", Questions.NODE, Map.of("mix", "adds", "window", "64")),
            ALL_TOGETHER.row("one add at a time", Questions.ONE_ADD, Map.of()),
            ALL_TOGETHER.row("a store 20 ms away", Questions.ARRIVAL, STORE_AT_20_MS),
            ALL_TOGETHER.row("the first 3,000 requests", Questions.COLD_WITH_START, Map.of("requests", "3000")));

    /**
     * A comparison of two programs, which has one row or more.
     *
     * @param variant   has the idea
     * @param reference lacks it
     */
    public record Step(String heading, String variant, String reference) {
        private Step titled(String otherHeading) {
            return new Step(otherHeading, variant, reference);
        }

        private PictureRow row(String label, Question question, Map<String, String> params) {
            return new PictureRow(this, label, question, question.figures().getFirst(), params);
        }
    }

    /** Compares our add path with another, in one case of {@code AddPathBenchmark}. */
    public static PictureRow ofAddPath(String baseline, int handlers, int burst, String sink) {
        Question withReplies = burst == 1 ? Questions.ADD_PATH : Questions.BURSTS;
        Question question = sink.equals("checksum") ? Questions.CHECKSUM : withReplies;
        String label = handlers + ", " + burst + ", " + sink;
        return new Step("", "node", baseline).row(label, question, handOver(handlers, burst));
    }

    /** Compares our add path with another, in one case of {@code ContentionBenchmark}. */
    public static PictureRow ofContention(String baseline, int handlers, int burst) {
        Question question = burst == 1 ? Questions.CONTENTION : Questions.CONTENTION_BURSTS;
        return new Step("", "node", baseline).row(handlers + ", " + burst, question, handOver(handlers, burst));
    }

    private static Map<String, String> handOver(int handlers, int burst) {
        return Map.of("threads", Integer.toString(handlers), "burst", Integer.toString(burst));
    }

    /** Names the row and its sides, for a message. */
    public String describe() {
        return question.heading() + " (" + label + "), " + step.variant + " against " + step.reference;
    }

    /** Returns the rounds that {@code bench full} gives a result before it turns to others, or 0. */
    public static int reservedRounds(ResultKey key) {
        String path = key.param(Baselines.CONTENDED_PATHS.param());
        boolean isOursOrRival = path.equals(Baselines.CONTENDED_PATHS.ours()) || RIVALS.containsKey(path);
        if (isOursOrRival && Questions.CONTENTION.asks(key)) {
            return RIVAL_ROUNDS;
        }
        return isSide(key) ? ROUNDS : 0;
    }

    /** Returns whether a result is a side of any row. */
    public static boolean isSide(ResultKey key) {
        return ALL.stream().anyMatch(row -> row.needs(key));
    }

    /** Returns whether a result is one of this row's sides. */
    public boolean needs(ResultKey key) {
        String name = key.param(question.baselines().param());
        boolean isSide = name.equals(step.variant) || name.equals(step.reference);
        return isSide && question.asks(key) && key.has(params);
    }
}
