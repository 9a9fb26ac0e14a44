package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;

/**
 * Two sets of columns that take turns: handlers fill one while the flusher empties the other. The caller holds a lock
 * for {@link #put} and {@link #exchange}. For handlers that share a buffer, this is faster than a {@link Ring}.
 */
final class DoubleBuffer {
    private static final class Columns {
        final Client[] clients;
        final long[] messageIds;
        final long[] readAts;
        final long[] deltas;
        int length;

        Columns(int capacity) {
            clients = new Client[capacity];
            messageIds = new long[capacity];
            readAts = new long[capacity];
            deltas = new long[capacity];
        }
    }

    private Columns filling;
    private Columns taken;
    private long total;

    DoubleBuffer(int capacity) {
        filling = new Columns(capacity);
        taken = new Columns(capacity);
    }

    /** Puts an add; false when there is no room. Holds the lock. */
    boolean put(Client client, long messageId, long readAt, long delta) {
        Columns columns = filling;
        int place = columns.length;
        if (place == columns.clients.length) {
            return false;
        }
        if (columns.clients[place] != client) {
            columns.clients[place] = client;
        }
        columns.messageIds[place] = messageId;
        columns.readAts[place] = readAt;
        columns.deltas[place] = delta;
        columns.length = place + 1;
        total += delta;
        return true;
    }

    /** Exchanges the two sets of columns, and returns the sum of all adds so far. Flusher, with the lock. */
    long exchange() {
        Columns emptied = taken;
        taken = filling;
        filling = emptied;
        return total;
    }

    /** Drains the columns that the last exchange has taken. Flusher, without the lock. */
    void drain(Lane.Sink sink) {
        Columns columns = taken;
        for (int i = 0; i < columns.length; i++) {
            sink.onRequest(columns.clients[i], columns.messageIds[i], columns.readAts[i], columns.deltas[i]);
        }
        columns.length = 0;
    }
}
