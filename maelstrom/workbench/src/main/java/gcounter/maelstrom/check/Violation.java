package gcounter.maelstrom.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;

/**
 * One violation of a {@link Check}.
 *
 * @param what      what happened, in a sentence
 * @param time      when the reply came, in microseconds since the test began; null in results of older releases
 * @param bound     the bound that a read broke; null for a check of replies
 * @param against   the operation that set the bound, or null
 * @param operation the number of the operation that broke the rule; null for a reply that belongs to none
 * @param around    that operation and its nearest neighbours at the same node; null if there is no operation
 * @param node      the node that replied; it is not stored
 * @param client    the receiver of that reply; it is not stored
 */
public record Violation(String what, Long time, Long bound, Row against, Integer operation, List<Row> around,
                        @JsonIgnore String node, @JsonIgnore String client) {

    /**
     * An operation, as in {@code history.jsonl}.
     *
     * @param operation its number, from 0 on
     * @param f         {@code add} or {@code read}
     * @param invoked   in microseconds since the test began
     * @param completed the same; null if it never ended
     * @param type      {@code ok}, {@code fail} or {@code info}
     * @param value     an add's delta or a read's result; null for a read that did not succeed
     */
    public record Row(int operation, String f, String client, String node, long invoked, Long completed, String type,
                      Long value) {
    }

    /** Whether the operation with this number broke the rule. */
    public boolean isAbout(long number) {
        return operation != null && operation == number;
    }
}
