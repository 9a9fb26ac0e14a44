package gcounter.bench.catalog;

import java.util.List;
import java.util.Map;

/**
 * A row of the README's picture. The list is fixed, so a result can't decide whether it is shown. Immutable.
 *
 * @param params the case of the question
 * @param rivals the baselines; the row shows the best of them
 */
public record PictureRow(String label, Question question, Map<String, String> params, List<String> rivals) {
    /** {@code bench full} gives each row this many rounds. From seven on, a disturbed round is trimmed. */
    public static final int ROUNDS = 7;
    private static final List<String> MUTEX = List.of("mutex");
    private static final Map<String, String> FOUR_HANDLERS = Map.of("threads", "4");

    public static final List<PictureRow> ALL = List.of(
            flood("Flood of adds and reads, all cores", "mixed", "all"),
            flood("Flood of adds, all cores", "adds", "all"),
            flood("Flood of adds and reads, one core", "mixed", "one"),
            new PictureRow("Latency, store 20 ms away", Questions.ARRIVAL, Map.of("storeMicros", "20000"), MUTEX),
            new PictureRow("CPU time of the first requests", Questions.COLD, Map.of(), MUTEX),
            new PictureRow("4 threads, one add at a time", Questions.ADD_PATH, FOUR_HANDLERS, Baselines.PATHS.names()),
            new PictureRow("4 threads, bursts of 64", Questions.BURSTS, FOUR_HANDLERS, Baselines.PATHS.names()),
            new PictureRow("Adds per second, store 1 ms away", Questions.STORE, Map.of("storeMicros", "1000"),
                    List.of("cas_per_add")));

    private static PictureRow flood(String label, String mix, String cores) {
        return new PictureRow(label, Questions.FLOOD, Map.of("mix", mix, "cores", cores), MUTEX);
    }

    /** Returns whether a result is one of this row's sides. */
    public boolean needs(ResultKey key) {
        boolean isRival = rivals.contains(key.param(question.baselines().param()));
        return question.asks(key) && key.has(params) && (key.isProduct() || isRival);
    }

    public String heading() {
        Baselines baselines = question.baselines();
        String rival = rivals.size() > 1 ? baselines.best() : baselines.nameOf(rivals.get(0));
        return Baselines.heading(baselines.subject(), rival);
    }
}
