package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.NextTest;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A cause during the search. {@link CauseResult} describes the components. Immutable.
 *
 * @param steps at most six, so that the text has about a dozen lines
 */
record Cause(CauseKind kind, String finding, List<Step> steps, String advice, boolean ambiguous, Integer operation,
             NextTest next) {
    private static final int WIDTH = 80;
    private static final double MICROS = 1e6;
    /** A search ends after this many ambiguous findings, because a busy test has thousands. */
    private static final int MAX_AMBIGUOUS = 50;

    Cause {
        steps = steps.stream().distinct().sorted(Steps.ORDER).toList();
    }

    Cause(CauseKind kind, String finding, List<Step> steps, String advice) {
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

    Cause about(ClientCall call) {
        return new Cause(kind, finding, steps, advice, ambiguous, call.row(), next);
    }

    Cause withAdvice(String other) {
        return new Cause(kind, finding, steps, other, ambiguous, operation, next);
    }

    Cause withNextTest(String reason, String command) {
        return new Cause(kind, finding, steps, advice, ambiguous, operation, new NextTest(reason, command));
    }

    CauseResult result() {
        return new CauseResult(kind.toString(), finding, steps, advice, ambiguous, operation, next, lines());
    }

    /** The text for the summary and the report. */
    private List<String> lines() {
        String opening = ambiguous ? "A possible cause: " : "";
        String closing = steps.isEmpty() ? "." : ":";
        List<String> lines = new ArrayList<>(Text.wrap(opening + finding + closing, WIDTH));
        String format = "%8.3f s  %-" + widest(Step::who) + "s  %-" + widest(Step::what) + "s  %s";
        for (Step step : steps) {
            String line = String.format(Locale.ROOT, format, step.time() / MICROS, step.who(), step.what(),
                    step.note());
            lines.add(line.stripTrailing());
        }
        lines.addAll(Text.wrap(advice, WIDTH));
        if (next != null) {
            lines.add(next.reason());
            lines.add("  " + next.command());
        }
        return lines;
    }

    private int widest(Function<Step, String> column) {
        return steps.stream().map(column).mapToInt(String::length).reduce(1, Math::max);
    }
}
