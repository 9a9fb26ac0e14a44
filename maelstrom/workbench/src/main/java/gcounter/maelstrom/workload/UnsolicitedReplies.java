package gcounter.maelstrom.workload;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import gcounter.maelstrom.workload.UnsolicitedReply.Kind;
import gcounter.services.message.Reply;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Classifies and counts replies that match no pending request. Keeps the first ten of each kind. Conductor's thread,
 * then any one thread.
 *
 * <p>A late reply is excused if its node was paused between request and reply, because the node can't know how long the
 * request waited in its pipe.
 */
public final class UnsolicitedReplies {
    private static final int MOST_KEPT = 10;

    private final History history;
    private final BiPredicate<Integer, Long> paused;
    private final long[] counts = new long[Kind.values().length];
    private final ListMultimap<Kind, UnsolicitedReply> first =
            MultimapBuilder.enumKeys(Kind.class).arrayListValues().build();

    /** @param paused whether a node has been paused at any moment since a time, in nanoseconds since the test began */
    public UnsolicitedReplies(History history, BiPredicate<Integer, Long> paused) {
        this.history = history;
        this.paused = paused;
    }

    /**
     * Records a reply that its client is not waiting for.
     *
     * @param client the reply's destination, or null if that client never existed
     */
    void take(int node, Reply reply, ClientState client, long time) {
        add(new UnsolicitedReply(kind(node, reply, client), node, "c" + reply.client(), reply.inReplyTo(), time));
    }

    private Kind kind(int node, Reply reply, ClientState client) {
        if (client == null || reply.inReplyTo() < 1 || reply.inReplyTo() > client.requests) {
            return Kind.UNKNOWN;
        }
        if (reply.inReplyTo() < client.requests || client.row < 0 || client.answeredLate) {
            return Kind.SECOND;
        }
        int code = history.code(client.row);
        if (!client.excused && code != History.TIMED_OUT && code != History.KILLED) {
            return Kind.SECOND;
        }
        client.answeredLate = true;
        long invoked = history.invoked(client.row);
        boolean wasPaused = paused.test(client.node, invoked) || paused.test(node, invoked); // it may be forwarded
        return client.excused || code == History.KILLED || wasPaused ? Kind.EXCUSED : Kind.LATE;
    }

    public void add(UnsolicitedReply reply) {
        if (counts[reply.kind().ordinal()]++ < MOST_KEPT) {
            boolean repeatsFirstInit = reply.kind() == Kind.SECOND && history.size() == 0;
            first.put(reply.kind(), repeatsFirstInit ? reply.atStart() : reply);
        }
    }

    public long count(Kind kind) {
        return counts[kind.ordinal()];
    }

    /** The first ten replies of a kind. */
    public List<UnsolicitedReply> first(Kind kind) {
        return first.get(kind);
    }
}
