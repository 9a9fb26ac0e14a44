package gcounter.bench.addpath;

import gcounter.node.reply.Replies;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.wire.Client;
import gcounter.node.wire.StreamOutbox;
import java.io.OutputStream;

/**
 * Does with an add what the node's flusher does, with the same classes, as if the store answered at once. The add waits
 * until the turn ends, and then the outbox encodes its {@code add_ok}. The bytes are dropped.
 *
 * <p>As in a node, the path decides the size of a turn. The double buffer's turns are the largest.
 */
final class ReplySink implements AddSink {
    /** Maelstrom's ids are small, and the digits of a larger one would cost time. */
    private static final long ID_MASK = (1 << 16) - 1;

    private final WaitingRequests adds;

    ReplySink() {
        StreamOutbox outbox = new StreamOutbox(OutputStream.nullOutputStream());
        outbox.identify("n0");
        Replies replies = new Replies(outbox, () -> 0); // the clock stands still, so no add expires with an error
        adds = new WaitingRequests(replies, /* code= */ 0, /* text= */ "");
    }

    @Override
    public void onAdd(Client client, long messageId, long readAt) {
        adds.add(client, messageId & ID_MASK, readAt);
    }

    @Override
    public void endTurn() {
        adds.acknowledge(adds.ticket());
    }
}
