package gcounter.bench.jmh.catalog;

import java.util.List;
import java.util.Map;

/**
 * A row of the README's picture. The picture is a ladder: on each step, the two sides differ in one idea. The list is
 * fixed, so a result can't decide whether it is shown. Immutable.
 *
 * @param params the case of the question
 */
public record PictureRow(Step step, String label, Question question, Map<String, String> params) {
    /** Each row gets at least this many rounds. From seven on, a disturbed round is trimmed. */
    public static final int ROUNDS = 7;

    private static final Step GROUP_COMMIT =
            new Step("Group commit: mutex-node against one CAS for each add", "mutex", List.of("cas_per_add"));
    private static final Step FURTHER_SLOTS =
            new Step("Further slots: our node against itself with one slot", "counter", List.of("one_slot"));
    private static final Step FLUSHER_THREAD =
            new Step("The flusher's thread: locked-node against mutex-node", "locked", List.of("mutex"));
    private static final Step FLAT_COMBINING =
            new Step("Flat combining: our node against --flusher thread", "counter", List.of("own_thread"));
    private static final Step NO_LOCK =
            new Step("No lock: our node against locked-node", "counter", List.of("locked"));
    private static final Step NO_LOCK_ALONE =
            new Step("No lock: the add path alone against the best mutex", "node", Baselines.PATHS.names());
    private static final Step ALL_TOGETHER =
            new Step("All together: our node against mutex-node", "counter", List.of("mutex"));

    public static final List<PictureRow> ALL = List.of(
            new PictureRow(GROUP_COMMIT, "Adds per second, store 1 ms away", Questions.STORE,
                    Map.of("storeMicros", "1000")),
            new PictureRow(FURTHER_SLOTS, "Latency, store 20 ms away", Questions.ARRIVAL,
                    Map.of("storeMicros", "20000")),
            flood(FLUSHER_THREAD, "Flood, all cores", "all"),
            new PictureRow(FLAT_COMBINING, "CPU time of the first requests", Questions.COLD, Map.of()),
            flood(NO_LOCK, "Flood, all cores", "all"),
            addPath("1 handler, bursts of 64", Questions.BURSTS, 1),
            addPath("1 handler, one add at a time", Questions.ADD_PATH, 1),
            addPath("4 handlers, bursts of 64", Questions.BURSTS, 4),
            addPath("4 handlers, one add at a time", Questions.ADD_PATH, 4),
            flood(ALL_TOGETHER, "Flood, all cores", "all"),
            flood(ALL_TOGETHER, "Flood, one core", "one"),
            new PictureRow(ALL_TOGETHER, "CPU time in a flood, all cores", Questions.FLOOD_CPU,
                    Map.of("mix", "mixed", "cores", "all")),
            new PictureRow(ALL_TOGETHER, "CPU time of the first requests", Questions.COLD, Map.of()));

    /**
     * A step of the ladder.
     *
     * @param subject the variant that has the idea
     * @param rivals  the variants that lack it; a row shows the best of them
     */
    public record Step(String heading, String subject, List<String> rivals) {}

    private static PictureRow flood(Step step, String label, String cores) {
        return new PictureRow(step, label, Questions.FLOOD, Map.of("mix", "mixed", "cores", cores));
    }

    private static PictureRow addPath(String label, Question question, int handlers) {
        return new PictureRow(NO_LOCK_ALONE, label, question, Map.of("threads", String.valueOf(handlers)));
    }

    /** Returns whether a result is a side of any row. */
    public static boolean isSide(ResultKey key) {
        return ALL.stream().anyMatch(row -> row.needs(key));
    }

    /** Returns whether a result is one of this row's sides. */
    public boolean needs(ResultKey key) {
        String variant = key.param(question.baselines().param());
        boolean isSide = variant.equals(step.subject) || step.rivals.contains(variant);
        return isSide && question.asks(key) && key.has(params);
    }
}
