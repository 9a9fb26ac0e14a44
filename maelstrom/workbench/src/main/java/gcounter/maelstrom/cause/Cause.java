package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A finding with its evidence. {@link CauseResult} describes the components. Immutable. */
record Cause(CauseKind kind, String finding, List<Step> steps, String advice, Integer operation) {
    static final int WIDTH = 80;

    /** @param steps about six, in any order */
    Cause(CauseKind kind, String finding, List<Step> steps, String advice) {
        this(kind, finding, steps.stream().distinct().sorted(Steps.ORDER).toList(), advice, null);
    }

    /** The first finding. Later searches don't run. */
    static Optional<Cause> first(Stream<Optional<Cause>> searches) {
        return searches.flatMap(Optional::stream).findFirst();
    }

    Cause about(ClientCall call) {
        return new Cause(kind, finding, steps, advice, call.row());
    }

    /** The text for the summary and the report. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(Text.wrap(finding + ":", WIDTH));
        String format = "%10s  %-" + widest(Step::who) + "s  %-" + widest(Step::what) + "s  %s";
        for (Step step : steps) {
            String time = step.who().isEmpty() ? "…" : Steps.seconds(step.time());
            lines.add(String.format(Locale.ROOT, format, time, step.who(), step.what(), step.note()).stripTrailing());
        }
        lines.addAll(Text.wrap(advice, WIDTH));
        return lines;
    }

    private int widest(Function<Step, String> column) {
        return steps.stream().map(column).mapToInt(String::length).reduce(1, Math::max);
    }
}
