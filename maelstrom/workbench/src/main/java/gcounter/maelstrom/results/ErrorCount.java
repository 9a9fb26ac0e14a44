package gcounter.maelstrom.results;

import java.util.List;

/**
 * An error that clients received, and how often.
 *
 * @param name  Maelstrom's name for the code, {@link #MALFORMED_REPLY} or {@link #NO_ANSWER}
 * @param code  the error code, or null if the node sent no error reply
 * @param text  the text of the first such error
 * @param count how often clients received it
 * @param nodes the nodes whose clients received it
 */
public record ErrorCount(String name, Long code, String text, long count, List<String> nodes) {
    public static final String MALFORMED_REPLY = "malformed-reply";
    public static final String NO_ANSWER = "no-answer";
    /** The results keep so many kinds of error, the most frequent ones. */
    public static final int MOST_STORED = 10;
}
