package gcounter.bench.addpath;

import gcounter.node.wire.Client;
import gcounter.node.wire.StreamOutbox;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Does with an add what the node's flusher does, as if the store answered at once. It copies the add into the columns
 * of waiting requests, and encodes its {@code add_ok} with the node's outbox when the turn ends. The bytes are dropped.
 *
 * <p>As in a node, the path decides the size of a turn. The double buffer's turns are the largest.
 *
 * <p>The columns imitate {@code WaitingRequests}, which some revisions of {@code --rev} don't offer.
 */
final class ReplySink implements AddSink {
    private static final int INITIAL = 1 << 6;
    /** Maelstrom's ids are small, and the digits of a larger one would cost time. */
    private static final long ID_MASK = (1 << 16) - 1;

    private final StreamOutbox outbox = new StreamOutbox(OutputStream.nullOutputStream());
    private Client[] clients = new Client[INITIAL];
    private long[] messageIds = new long[INITIAL];
    private long[] readAts = new long[INITIAL];
    private int size;

    ReplySink() {
        outbox.identify("n0");
    }

    @Override
    public void onAdd(Client client, long messageId, long readAt) {
        if (size == clients.length) {
            grow();
        }
        clients[size] = client;
        messageIds[size] = messageId;
        readAts[size] = readAt;
        size++;
    }

    private void grow() {
        clients = Arrays.copyOf(clients, 2 * size);
        messageIds = Arrays.copyOf(messageIds, 2 * size);
        readAts = Arrays.copyOf(readAts, 2 * size);
    }

    @Override
    public void endTurn() {
        for (int i = 0; i < size; i++) {
            outbox.addOk(clients[i], messageIds[i] & ID_MASK);
            clients[i] = null;
        }
        size = 0;
    }
}
