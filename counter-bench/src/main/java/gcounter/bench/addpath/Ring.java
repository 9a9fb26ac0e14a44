package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;

/**
 * The ring buffer of a {@link LockedLane}. It has the layout, the padding and the back-pressure of the node's
 * {@link Lane}, so that a comparison shows the cost of the lock alone.
 *
 * <p>One writer puts requests, and the flusher drains them. They share a lock for {@link #publish} and {@link #take}.
 */
final class Ring {
    private static final int SIGN_BIT = Long.SIZE - 1;

    private final Client[] clients;
    /** Message ids, then times, then deltas. */
    private final long[] columns;
    private final WriterCursor writer = new WriterCursor();
    private final ReaderCursor reader = new ReaderCursor();

    /** What the writer changes for each request or batch. The padding also keeps the locks of two rings apart. */
    @SuppressWarnings("unused") // the padding is never read
    private static final class WriterCursor {
        private long a1, a2, a3, a4, a5, a6, a7, a8;
        long position;
        /** The position at which the writer has to check for room again. */
        long bound;
        long sum;
        /** How many requests were not adds. */
        long others;
        long published;
        long publishedSum;
        private long z1, z2, z3, z4, z5, z6, z7, z8;
    }

    /** What the flusher changes in each turn. */
    @SuppressWarnings("unused") // the padding is never read
    private static final class ReaderCursor {
        private long a1, a2, a3, a4, a5, a6, a7, a8;
        /** The position up to which the flusher drains in this turn. */
        long taken;
        long sum;
        long drainedAdds;
        volatile long released;
        volatile long releasedAdds;
        private long z1, z2, z3, z4, z5, z6, z7, z8;
    }

    /** @param capacity a power of two */
    Ring(int capacity) {
        clients = new Client[capacity];
        columns = new long[3 * capacity];
        writer.bound = capacity;
    }

    /** Returns whether less than an eighth is free, so that a batch should wait before it starts. Writer. */
    boolean isNearlyFull() {
        int reserve = clients.length / 8;
        if (writer.bound - writer.position < reserve) {
            writer.bound = reader.released + clients.length;
        }
        return writer.bound - writer.position < reserve;
    }

    /** Returns whether the writer has to {@link #findRoom} before the next request. */
    boolean isFull() {
        return writer.position == writer.bound;
    }

    /** Returns whether half of the ring is free, so that a waiting writer may go on. */
    boolean findRoom() {
        writer.bound = reader.released + clients.length;
        return writer.bound - writer.position >= clients.length / 2;
    }

    void add(Client client, long messageId, long readAt, long delta) {
        store(client, messageId, readAt, delta);
        writer.sum += delta;
    }

    /** Puts a request that is not an add. */
    void put(Client client, long messageId, long readAt, long kind) {
        store(client, messageId, readAt, kind);
        writer.others++;
    }

    private void store(Client client, long messageId, long readAt, long delta) {
        int capacity = clients.length;
        int place = (int) writer.position & (capacity - 1);
        if (clients[place] != client) {
            clients[place] = client;
        }
        columns[place] = messageId;
        columns[capacity + place] = readAt;
        columns[2 * capacity + place] = delta;
        writer.position++;
    }

    boolean hasUnpublished() {
        return writer.position != writer.published;
    }

    /** Shows the flusher all that was put. Writer, with the lock. */
    void publish() {
        writer.published = writer.position;
        writer.publishedSum = writer.sum;
    }

    long onTheWay() {
        return writer.position - reader.released;
    }

    long addsOnTheWay() {
        return writer.position - writer.others - reader.releasedAdds;
    }

    /** Takes requests for the next drain. Flusher, with the lock. */
    void take(int atMost) {
        reader.taken = Math.min(writer.published, reader.released + atMost);
        reader.sum = writer.publishedSum;
    }

    /** Returns a sum that covers every add that was taken. Flusher. */
    long sum() {
        return reader.sum;
    }

    /** Returns whether published requests are left for another turn. Flusher, with the lock. */
    boolean hasMore() {
        return reader.taken < writer.published;
    }

    /** Drains the requests that were taken, and returns their number. Flusher, without the lock. */
    int drain(Lane.Sink sink) {
        int count = (int) (reader.taken - reader.released);
        int from = (int) reader.released & (clients.length - 1);
        int to = Math.min(from + count, clients.length);
        drain(sink, from, to);
        if (to - from < count) {
            drain(sink, 0, count - (to - from)); // the ring wraps round
        }
        return count;
    }

    /** The loop reads no field of this object, which may share a cache line with a lock. */
    private void drain(Lane.Sink sink, int from, int to) {
        Client[] senders = clients;
        long[] values = columns;
        int capacity = senders.length;
        long others = 0;
        for (int place = from; place < to; place++) {
            long delta = values[2 * capacity + place];
            others += delta >>> SIGN_BIT;
            sink.onRequest(senders[place], values[place], values[capacity + place], delta);
        }
        reader.drainedAdds += to - from - others;
    }

    /** Frees the places of the drained requests, and returns whether there were any. Flusher, without the lock. */
    boolean release() {
        if (reader.released == reader.taken) {
            return false;
        }
        reader.releasedAdds = reader.drainedAdds;
        reader.released = reader.taken;
        return true;
    }

    /** Returns whether to wake the writer. It may be wrong unless that waits. Flusher, without the lock. */
    boolean isHalfFree() {
        return writer.published - reader.released <= clients.length / 2;
    }
}
