package gcounter.maelstrom.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import gcounter.maelstrom.cluster.net.Reply;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.ErrorCodes;
import gcounter.maelstrom.workload.ErrorReplies;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * An error that clients received, with its count, as stored in the results.
 *
 * @param name  Maelstrom's name for the code, {@code malformed-reply} or {@code no-answer}
 * @param code  the error code, or null if the node sent no error reply
 * @param text  the text of the first such error
 * @param nodes the nodes whose clients received it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record FrequentError(String name, Long code, String text, long count, List<String> nodes) {
    private static final String NO_ANSWER = "no-answer";
    private static final int MOST = 10;
    private static final int MOST_NAMED = 3;

    /**
     * The most frequent errors of a test, the most frequent first.
     *
     * @param unfinished each node's output since its last line feed, or null if it has printed nothing
     */
    static List<FrequentError> of(List<String> nodes, ErrorReplies replies, History history, List<String> unfinished) {
        List<FrequentError> errors = new ArrayList<>();
        for (ErrorReplies.Kind kind : replies.mostFrequent(MOST)) {
            boolean malformed = kind.code() == Reply.NONE;
            errors.add(new FrequentError(malformed ? "malformed-reply" : ErrorCodes.name(kind.code()),
                    malformed ? null : kind.code(), kind.text(), kind.count(),
                    kind.nodes().mapToObj(nodes::get).toList()));
        }
        timeouts(history, unfinished).forEach((text, silent) -> errors.add(new FrequentError(NO_ANSWER, null, text,
                silent.size(), silent.stream().distinct().sorted().map(nodes::get).toList())));
        errors.sort(Comparator.comparingLong(FrequentError::count).reversed());
        return errors.subList(0, Math.min(MOST, errors.size()));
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
                timeouts.computeIfAbsent(reason, added -> new ArrayList<>()).add(history.node(row));
            }
        }
        return timeouts;
    }

    String sentence() {
        String who = nodes.size() <= MOST_NAMED ? " from " + String.join(", ", nodes) : "";
        String what = code != null ? "error " + code + " (" + name + ")"
                : name.equals(NO_ANSWER) ? "timeout" : "malformed reply";
        return Numbers.format(count) + " × " + what + who + ": " + (text.isEmpty() ? "without a text" : text);
    }
}
