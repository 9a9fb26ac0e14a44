package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.check.Verdict;
import java.util.List;

/**
 * The number of messages. It is always valid, and has a verdict because Maelstrom's has one.
 *
 * @param all             all messages
 * @param clients         the messages with a client at either end
 * @param servers         the messages between nodes and services
 * @param lostCount       the messages that the loss fault dropped; null without that fault
 * @param duplicatedCount the messages that the duplicate fault delivered twice; null without that fault
 * @param types           the sent messages, by link and then by descending count
 */
public record NetResult(@JsonProperty("valid?") Verdict valid, Count all, Count clients, Count servers, Long lostCount,
                        Long duplicatedCount, List<TypeCount> types) {

    /**
     * A number of messages. A duplicate is sent once and received twice.
     *
     * @param sendCount     the messages that were sent
     * @param recvCount     the messages that were delivered
     * @param msgCount      the same as {@code sendCount}, as in Maelstrom
     * @param msgsPerOp     sent messages per operation; null for clients, and if there were no operations
     * @param msgsPerSecond sent messages per second, from the end of the warm-up to the time limit; only for servers
     */
    public record Count(long sendCount, long recvCount, long msgCount, Double msgsPerOp, Double msgsPerSecond) {
    }

    /** The sent messages of one type on one link, such as "node to service". */
    public record TypeCount(String link, String type, long msgCount) {
    }
}
