package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;

/**
 * The ring buffer of a {@link LockedLane}. It has the layout, the padding and the back-pressure of the node's
 * {@link Lane}, so that a comparison shows the cost of the lock alone.
 *
 * <p>One writer puts requests, and the flusher drains them. They share a lock for {@link #publish} and {@link #take}.
 *
 * <p><b>Positions</b> count requests from 0, and never wrap. They divide the ring like this:
 *
 * <pre>
 *    released        taken       published        tail
 * free  | in this turn |  not taken  |  the batch   |  free
 * </pre>
 *
 * <p>A request that is not an add has a negative kind, such as {@link Lane#READ}, in place of a delta. The cursors
 * count adds and other requests apart, because {@link #addsOnTheWay} must leave out the others.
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
        long tail;
        /** The position at which the writer has to check for room again. */
        long limit;
        /** The sum of the deltas before {@code tail}. */
        long sum;
        /** How many requests before {@code tail} are not adds. */
        long others;
        long published;
        /** The sum of the deltas before {@code published}. */
        long publishedSum;
        private long z1, z2, z3, z4, z5, z6, z7, z8;
    }

    /** What the flusher changes in each turn. */
    @SuppressWarnings("unused") // the padding is never read
    private static final class ReaderCursor {
        private long a1, a2, a3, a4, a5, a6, a7, a8;
        long taken;
        /** The published sum at the start of this turn. */
        long sum;
        /** How many adds the flusher has drained, including those of this turn. */
        long drainedAdds;
        volatile long released;
        /** How many requests before {@code released} are adds. */
        volatile long releasedAdds;
        private long z1, z2, z3, z4, z5, z6, z7, z8;
    }

    /** @param capacity a power of two */
    Ring(int capacity) {
        clients = new Client[capacity];
        columns = new long[3 * capacity];
        writer.limit = capacity;
    }

    /** Returns whether less than an eighth is free, so that a batch should wait before it starts. Writer. */
    boolean isNearlyFull() {
        int reserve = clients.length / 8;
        if (writer.limit - writer.tail < reserve) {
            writer.limit = reader.released + clients.length;
        }
        return writer.limit - writer.tail < reserve;
    }

    /** Returns whether the writer has to {@link #findRoom} before the next request. */
    boolean isFull() {
        return writer.tail == writer.limit;
    }

    /** Returns whether half of the ring is free, so that a waiting writer may go on. */
    boolean findRoom() {
        writer.limit = reader.released + clients.length;
        return writer.limit - writer.tail >= clients.length / 2;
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

    private void store(Client client, long messageId, long readAt, long deltaOrKind) {
        int capacity = clients.length;
        int place = (int) writer.tail & (capacity - 1);
        if (clients[place] != client) {
            clients[place] = client;
        }
        columns[place] = messageId;
        columns[capacity + place] = readAt;
        columns[2 * capacity + place] = deltaOrKind;
        writer.tail++;
    }

    boolean hasUnpublished() {
        return writer.tail != writer.published;
    }

    /** Shows the flusher all that was put. Writer, with the lock. */
    void publish() {
        writer.published = writer.tail;
        writer.publishedSum = writer.sum;
    }

    long addsOnTheWay() {
        return writer.tail - writer.others - reader.releasedAdds;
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
            long deltaOrKind = values[2 * capacity + place];
            others += deltaOrKind >>> SIGN_BIT; // 1 for a kind and 0 for a delta, without a branch
            sink.onRequest(senders[place], values[place], values[capacity + place], deltaOrKind);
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
