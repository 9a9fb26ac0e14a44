package gcounter.maelstrom.cause;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.console.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The cause of a verdict, as stored in the results. Immutable.
 *
 * @param kind      the name of the evidence, such as {@code stale-answer}
 * @param finding   the fact that the steps show, as a sentence without a full stop
 * @param steps     at most six, so that the text has at most a dozen lines
 * @param advice    what to change or to try
 * @param ambiguous whether the steps fit the symptom, but other messages might fit as well
 * @param operation the operation that went wrong, or null
 * @param next      a test that would show more, or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Cause(String kind, String finding, List<Step> steps, String advice, boolean ambiguous, Integer operation,
                    NextTest next) {
    private static final int WIDTH = 80;
    private static final int LINES_PER_PARAGRAPH = 2;
    private static final double MICROS = 1e6;
    /** A search ends after this many ambiguous findings, because a busy test has thousands. */
    private static final int MAX_AMBIGUOUS = 50;

    /** A command, and the line that introduces it. */
    public record NextTest(String reason, String command) {
    }

    public Cause {
        steps = steps.stream().distinct().sorted(Step.ORDER).toList();
    }

    Cause(String kind, String finding, List<Step> steps, String advice) {
        this(kind, finding, steps, advice, false, null, null);
    }

    /** The first finding that is not ambiguous, or else the first one. Later searches don't run. */
    static Optional<Cause> clearest(Stream<Optional<Cause>> searches) {
        List<Cause> seen = new ArrayList<>();
        Optional<Cause> clear = searches.flatMap(Optional::stream).limit(MAX_AMBIGUOUS).peek(seen::add)
                .filter(cause -> !cause.ambiguous()).findFirst();
        return clear.or(() -> seen.stream().findFirst());
    }

    Cause ambiguousIf(boolean condition) {
        return new Cause(kind, finding, steps, advice, condition, operation, next);
    }

    Cause about(Call call) {
        return new Cause(kind, finding, steps, advice, ambiguous, call.row(), next);
    }

    Cause withNextTest(String reason, String command) {
        return new Cause(kind, finding, steps, advice, ambiguous, operation, new NextTest(reason, command));
    }

    /** The text for the summary and the report. */
    @JsonProperty
    public List<String> lines() {
        String opening = ambiguous ? "A possible cause: " : "";
        String closing = steps.isEmpty() ? "." : ":";
        List<String> lines = new ArrayList<>(Text.wrap(opening + finding + closing, WIDTH, LINES_PER_PARAGRAPH));
        String format = "%8.3f s  %-" + widest(Step::who) + "s  %-" + widest(Step::what) + "s  %s";
        for (Step step : steps) {
            String line = String.format(Locale.ROOT, format, step.time() / MICROS, step.who(), step.what(),
                    step.note());
            lines.add(line.stripTrailing());
        }
        lines.addAll(Text.wrap(advice, WIDTH, LINES_PER_PARAGRAPH));
        if (next != null) {
            lines.add(next.reason);
            lines.add("  " + next.command);
        }
        return lines;
    }

    private int widest(Function<Step, String> column) {
        return steps.stream().map(column).mapToInt(String::length).reduce(1, Math::max);
    }
}
