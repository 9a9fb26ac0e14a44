package gcounter.maelstrom.results;

import java.util.List;
import java.util.Objects;

/**
 * The cause of a verdict, with its evidence. If no cause is proven, it has the first thing that went wrong instead.
 *
 * @param kind      the name of a {@code CauseKind}, such as {@code stale-answer}
 * @param finding   the fact that the steps show, as a sentence without a full stop; it is printed before the steps
 * @param steps     the evidence, in the order of time
 * @param advice    what to change or to try; it is printed after the steps
 * @param ambiguous true only in results of older releases, which also named causes that were merely possible
 * @param operation the operation that went wrong, as its line in {@code history.jsonl}, counted from 0; or null
 * @param next      a test that would show more, or null
 * @param lines     all of this as the summary prints it, with the facts
 */
public record CauseResult(String kind, String finding, List<Step> steps, String advice, boolean ambiguous,
                          Integer operation, NextTest next, List<String> lines) {
    public CauseResult {
        steps = Objects.requireNonNullElse(steps, List.of());
        lines = Objects.requireNonNullElse(lines, List.of());
    }

    /**
     * One line of evidence: a message, or an event such as a kill.
     *
     * @param time    in microseconds since the test began
     * @param message the id in {@code messages.jsonl}, or null if that file does not have it
     * @param who     sender and receiver; empty in a line that counts the messages that were left out
     * @param what    the message in short, such as "read_ok 65", or the event
     * @param note    why it matters; may be empty
     */
    public record Step(long time, Long message, String who, String what, String note) {
    }

    /**
     * A test that would show more.
     *
     * @param reason  the line that introduces the command
     * @param command the command line, with the seed of this test
     */
    public record NextTest(String reason, String command) {
    }

    /** Whether {@code lamport --cause} has something to draw. */
    public boolean hasMessages() {
        return steps.stream().anyMatch(step -> step.message() != null);
    }
}
