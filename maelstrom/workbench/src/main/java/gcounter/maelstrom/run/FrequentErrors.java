package gcounter.maelstrom.run;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.ErrorCodes;
import gcounter.maelstrom.workload.ErrorReplies;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Ranks the errors that clients received, and describes them. Stateless. */
final class FrequentErrors {
    private static final int MOST_NAMED = 3;

    private FrequentErrors() {
    }

    /**
     * All errors of a test, the most frequent first.
     *
     * @param unfinished each node's output since its last line feed, or null if it has printed nothing
     */
    static List<ErrorCount> of(List<String> nodes, ErrorReplies replies, History history, List<String> unfinished) {
        List<ErrorCount> errors = new ArrayList<>();
        for (ErrorReplies.Kind kind : replies.kinds()) {
            boolean malformed = kind.code() == Reply.NONE;
            errors.add(new ErrorCount(malformed ? ErrorCount.MALFORMED_REPLY : ErrorCodes.name(kind.code()),
                    malformed ? null : kind.code(), kind.text(), kind.count(),
                    kind.nodes().mapToObj(nodes::get).toList()));
        }
        timeouts(history, unfinished).forEach((text, silent) -> errors.add(new ErrorCount(ErrorCount.NO_ANSWER, null,
                text, silent.size(), silent.stream().distinct().sorted().map(nodes::get).toList())));
        errors.sort(Comparator.comparingLong(ErrorCount::count).reversed());
        return errors;
    }

    /** Groups the timeouts by their explanation. A list has one node index for each timeout. */
    private static Map<String, List<Integer>> timeouts(History history, List<String> unfinished) {
        Map<String, List<Integer>> timeouts = new TreeMap<>();
        String text = "no answer within " + TimeUnit.NANOSECONDS.toSeconds(Clients.TIMEOUT) + " s";
        for (int row = 0; row < history.size(); row++) {
            if (history.outcome(row) == Outcome.INFO && history.code(row) == History.TIMED_OUT) {
                String line = unfinished.get(history.node(row));
                String reason = line == null || line.isBlank() ? text : text + "; the node printed this without a line "
                        + "feed at its end, and Maelstrom reads whole lines: " + line;
                timeouts.computeIfAbsent(reason, _ -> new ArrayList<>()).add(history.node(row));
            }
        }
        return timeouts;
    }

    static String sentence(ErrorCount error) {
        String who = error.nodes().size() <= MOST_NAMED ? " from " + String.join(", ", error.nodes()) : "";
        String text = error.text().isEmpty() ? "without a text" : error.text();
        return Numbers.format(error.count()) + " × " + kind(error) + who + ": " + text;
    }

    /** Counts errors that get no sentence. */
    static String others(List<ErrorCount> errors) {
        long count = errors.stream().mapToLong(ErrorCount::count).sum();
        return "and " + Text.count(count, "more error") + " of " + Text.count(errors.size(), "other kind");
    }

    private static String kind(ErrorCount error) {
        if (error.code() != null) {
            return "error " + error.code() + " (" + error.name() + ")";
        }
        return error.name().equals(ErrorCount.NO_ANSWER) ? "timeout" : "malformed reply";
    }
}
