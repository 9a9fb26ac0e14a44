package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.Verdict;
import java.util.List;

/**
 * How the nodes behaved as processes and as senders of messages. Only a crash makes it invalid.
 *
 * @param protocolErrors the file has the keys of {@link ProtocolErrors} in place of this key
 * @param noLongerHeard  a sentence on the nodes that the workbench stopped listening to, or null
 * @param flood          a sentence on a node that sent at least 1,000 messages for each operation, and as many in each
 *                       second; or null
 * @param crash          the failure that ended the test, or null
 */
public record NodesResult(Verdict valid, String reason, @JsonUnwrapped ProtocolErrors protocolErrors,
                          String noLongerHeard, String flood, Crash crash) implements CheckResult {

    /**
     * The number of protocol errors of each kind that does not end a test.
     *
     * @param unparsableLines     lines on stdout that were not messages
     * @param unknownDestinations messages to a name that does not exist
     * @param falseSources        messages whose {@code src} was not their sender's name, except forwarded requests
     * @param malformedReplies    replies to clients with a wrong type, or with wrong, missing or extra fields
     * @param nodesNoLongerHeard  how often the workbench stopped listening to a node, under {@code --checks maelstrom}
     */
    public record ProtocolErrors(long unparsableLines, long unknownDestinations, long falseSources,
                                 long malformedReplies, long nodesNoLongerHeard) {
    }

    /**
     * A node's failure.
     *
     * @param what    what happened, in a sentence
     * @param seconds when, since the test began
     * @param stderr  the last lines that the node wrote
     */
    public record Crash(String node, String what, double seconds, List<String> stderr) {
    }
}
