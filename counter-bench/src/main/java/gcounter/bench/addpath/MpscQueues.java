package gcounter.bench.addpath;

import gcounter.bench.BadParameterException;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.MpscArrayQueue;
import org.jctools.queues.MpscChunkedArrayQueue;
import org.jctools.queues.MpscGrowableArrayQueue;
import org.jctools.queues.MpscUnboundedArrayQueue;
import org.jctools.queues.MpscUnboundedXaddArrayQueue;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;

/** JCTools' array queues for many producers and one consumer, by their names in {@code -p queue}. Stateless. */
final class MpscQueues {
    private static final int CHUNK = 1 << 10;

    private MpscQueues() {}

    /** @param capacity the unbounded queues ignore it, and {@link QueueAddPath} holds them to it only roughly */
    static <E> MessagePassingQueue<E> named(String name, int capacity) {
        int chunk = Math.clamp(capacity / 2, 2, CHUNK);
        int bound = Math.max(2 * chunk, capacity);
        return switch (name) {
            case "" -> named(capacity > CHUNK ? "growable" : "array", capacity); // a small queue has no room to grow
            case "array" -> new MpscArrayQueue<>(capacity);
            case "atomic" -> new MpscAtomicArrayQueue<>(capacity);
            case "chunked" -> new MpscChunkedArrayQueue<>(chunk, bound);
            case "growable" -> new MpscGrowableArrayQueue<>(chunk, bound);
            case "unbounded" -> new MpscUnboundedArrayQueue<>(chunk);
            case "xadd" -> new MpscUnboundedXaddArrayQueue<>(chunk, bound / chunk);
            default -> throw new BadParameterException("-p queue takes atomic, array, chunked, growable, unbounded"
                    + " or xadd, not \"" + name + '"');
        };
    }
}
