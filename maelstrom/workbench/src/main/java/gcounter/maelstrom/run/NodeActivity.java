package gcounter.maelstrom.run;

import com.google.common.primitives.Longs;
import gcounter.maelstrom.console.Text;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Records how many messages each node sends, when it sent the last one, and whether it is ignored. Conductor's thread
 * while the test runs, then any one thread.
 */
final class NodeActivity {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A node floods the network if it sends this many messages for each operation, and as many in each second. */
    private static final long FLOOD = 1000;

    private final List<String> nodes;
    private final long[] messages;
    private final long[] firstSent;
    private final long[] lastSent;
    private final BitSet ignored = new BitSet();
    /** All nodes that have ever been ignored, each with its first reason. */
    private final Map<String, Reason> reasons = new LinkedHashMap<>();
    private String firstStray;

    /**
     * Why a node is ignored.
     *
     * @param predicate such as "printed a line that is not a message"
     * @param isRace    whether Maelstrom sometimes goes on listening, depending on the timing of its threads
     */
    record Reason(String predicate, boolean isRace) {
    }

    NodeActivity(List<String> nodes) {
        this.nodes = nodes;
        messages = new long[nodes.size()];
        firstSent = new long[nodes.size()];
        lastSent = new long[nodes.size()];
    }

    void onSent(int node, int count, long now) {
        if (messages[node] == 0) {
            firstSent[node] = now;
        }
        messages[node] += count;
        lastSent[node] = now;
    }

    boolean hasSentSince(int node, long time) {
        return lastSent[node] > time;
    }

    /** Notes output after which Maelstrom would ignore a node. */
    void noteStray(int node, Reason reason) {
        if (firstStray == null && !reason.isRace()) {
            firstStray = nodes.get(node) + " when it " + reason.predicate();
        }
    }

    /** The first such output, as in "n0 when it printed a line that is not a message". */
    Optional<String> firstStray() {
        return Optional.ofNullable(firstStray);
    }

    void ignore(int node, Reason reason) {
        ignored.set(node);
        reasons.putIfAbsent(nodes.get(node), reason);
    }

    /** Stops ignoring a node, after its restart. */
    void listenTo(int node) {
        ignored.clear(node);
    }

    /** Whether Maelstrom would no longer listen to the node. */
    boolean isIgnored(int node) {
        return ignored.get(node);
    }

    /** Names the first node that was ignored, and the reason. Empty if there was none. */
    Optional<String> ignoredSentence() {
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        String first = reasons.keySet().iterator().next();
        Reason reason = reasons.get(first);
        String stopped = "workbench stopped listening to " + first + " when it " + reason.predicate() + ".";
        String sentence = reason.isRace() ? "The " + stopped : "Like Maelstrom, the " + stopped;
        if (reasons.size() > 1) {
            sentence += " It stopped listening to " + reasons.size() + " nodes in all.";
        }
        if (reason.isRace()) {
            sentence += " Maelstrom may do so too, unless the message arrives before it has removed the client.";
        }
        return Optional.of(sentence);
    }

    /** Names the node that sent most messages, if they were a flood. */
    Optional<String> floodSentence(int operations) {
        long most = Longs.max(messages);
        int node = Longs.indexOf(messages, most);
        double seconds = (lastSent[node] - firstSent[node]) / NANOS;
        if (most < FLOOD * Math.max(1, operations) || most < FLOOD * seconds) {
            return Optional.empty();
        }
        return Optional.of(String.format(Locale.ROOT, "%s flooded the network with %s in %.1f s, while clients sent "
                + "%s. Look for a loop that retries without waiting.", nodes.get(node), Text.count(most, "message"),
                seconds, Text.count(operations, "request")));
    }
}
