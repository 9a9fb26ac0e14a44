package gcounter.bench.baseline;

import gcounter.node.intake.Doorbell;
import gcounter.node.intake.Event;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.MpscArrayQueue;

/**
 * Hands one handler's requests to the flusher with a {@code LongAdder}, and one element of a JCTools queue for each.
 * Like the node, it publishes a whole batch at once: with one update of the adder, and one claim of places.
 */
final class QueueHandOver extends HandOver {
    /** More requests than one read of a pipe returns. */
    private static final int MAX_BATCH = Lane.CAPACITY / 8;

    /** @param deltaOrKind the delta of an add, or a negative kind such as {@link Lane#READ} */
    private record Request(Client client, long messageId, long readAt, long deltaOrKind) {
        boolean isAdd() {
            return deltaOrKind >= 0;
        }
    }

    private final LongAdder localDelta = new LongAdder();
    /** Holds requests and events. The variant without {@code Unsafe} would cost type checks for each request. */
    private final MessagePassingQueue<Object> queue = new MpscArrayQueue<>(Lane.CAPACITY);
    private final Doorbell room = new Doorbell();
    private final BooleanSupplier hasRoom = new BooleanSupplier() { // a lambda would slow down a node's start
        @Override
        public boolean getAsBoolean() {
            return queue.size() <= Lane.CAPACITY / 2;
        }
    };
    final Writer writer = new BatchWriter();
    /** The flusher's count since the start. */
    private long drainedAdds;
    /** The same count at the end of the last turn, for the handler to read. */
    private volatile long releasedAdds;

    /** The handler's end. */
    private final class BatchWriter implements Writer, MessagePassingQueue.Supplier<Object> {
        private final Request[] batch = new Request[MAX_BATCH];
        private int batchLength;
        private long batchSum;
        /** The index of the batch's next request to enter the queue. */
        private int nextToQueue;
        /** How many adds all batches have had, including this one. */
        private long putAdds;

        @Override
        public void startBatch() {
            // It waits for room when it publishes.
        }

        @Override
        public void add(Client client, long messageId, long readAt, long delta) {
            put(client, messageId, readAt, delta);
            batchSum += delta;
            putAdds++;
        }

        @Override
        public void put(Client client, long messageId, long readAt, long kind) {
            if (batchLength == MAX_BATCH) {
                publish();
            }
            batch[batchLength++] = new Request(client, messageId, readAt, kind);
        }

        @Override
        public void publish() {
            if (batchSum != 0) {
                localDelta.add(batchSum); // before the requests, so that the sum covers every drained add
                batchSum = 0;
            }
            while (nextToQueue < batchLength) {
                if (queue.fill(this, batchLength - nextToQueue) == 0) {
                    awaitRoom();
                }
            }
            batchLength = 0;
            nextToQueue = 0;
        }

        /** Gives {@code queue.fill} the next request. */
        @Override
        public Object get() {
            return batch[nextToQueue++];
        }

        @Override
        public long addsOnTheWay() {
            return putAdds - releasedAdds;
        }
    }

    private void awaitRoom() {
        doorbell().ring();
        room.sleep(Long.MAX_VALUE, hasRoom);
    }

    @Override
    public void offer(Event event) {
        while (!queue.offer(event)) {
            awaitRoom();
        }
    }

    /** The loop touches no field of this object, which may share a cache line with the writer. */
    @Override
    public int drain(MessagePassingQueue.Consumer<Event> onEvent, Lane.Sink onRequest, int atMost) {
        MessagePassingQueue<Object> elements = queue;
        int limit = Math.min(atMost, Lane.CAPACITY); // all that the queue held, even if the handler keeps filling it
        int events = 0;
        int requests = 0;
        int adds = 0;
        Object element;
        while (events + requests < limit && (element = elements.relaxedPoll()) != null) {
            if (element instanceof Request request) {
                onRequest.onRequest(request.client, request.messageId, request.readAt, request.deltaOrKind);
                requests++;
                adds += request.isAdd() ? 1 : 0;
            } else {
                onEvent.accept((Event) element);
                events++;
            }
        }
        drainedAdds += adds;
        return events + requests;
    }

    @Override
    public void addToSum(long delta) {
        localDelta.add(delta);
    }

    @Override
    public long sum() {
        return localDelta.sum();
    }

    @Override
    public void release() {
        releasedAdds = drainedAdds;
        if (hasRoom.getAsBoolean()) {
            room.ring();
        }
    }

    @Override
    public boolean isEmpty() {
        return queue.isEmpty();
    }

    @Override
    public int handlers() {
        return 1;
    }
}
