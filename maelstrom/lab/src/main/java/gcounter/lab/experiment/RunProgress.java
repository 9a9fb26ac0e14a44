package gcounter.lab.experiment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Numbers the results of an experiment, and adds the time left: {@code [3/12] a result  (90 s left)}. If the number of
 * rounds is open, there is no total, and the time is the rest of the budget. Main thread.
 */
public final class RunProgress {
    private static final int MINUTE = 60;
    private static final double MILLIS_PER_SECOND = 1000;

    private final OptionalInt total;
    private final Duration budget;
    private final Supplier<Duration> elapsed;
    /** The time that the experiment took before it was resumed. */
    private final Duration earlier;
    /** The number of results since then. */
    private int measured;

    RunProgress(OptionalInt total, Duration budget, Supplier<Duration> elapsed) {
        this.total = total;
        this.budget = budget;
        this.elapsed = elapsed;
        this.earlier = elapsed.get();
    }

    /**
     * Counts results that were measured together, and returns a line for each.
     *
     * @param finished the number of all stored results, including these
     */
    public List<String> advance(List<String> results, int finished) {
        measured += results.size();
        String ofTotal = total.isPresent() ? "/" + total.getAsInt() : "";
        String left = describe(timeLeft(finished));
        int number = finished - results.size();
        List<String> lines = new ArrayList<>();
        for (String result : results) {
            number++;
            lines.add("[" + number + ofTotal + "] " + result + left);
        }
        return lines;
    }

    private Duration timeLeft(int finished) {
        if (total.isEmpty()) {
            return budget.minus(elapsed.get());
        }
        Duration perResult = elapsed.get().minus(earlier).dividedBy(measured);
        return perResult.multipliedBy((long) total.getAsInt() - finished);
    }

    private static String describe(Duration left) {
        long seconds = Math.round(left.toMillis() / MILLIS_PER_SECOND);
        if (seconds <= 0) {
            return "";
        }
        String time = seconds < 2 * MINUTE ? seconds + " s" : Math.round((double) seconds / MINUTE) + " min";
        return "  (" + time + " left)";
    }
}
