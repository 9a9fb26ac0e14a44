package gcounter.bench.addpath;

import gcounter.node.intake.Doorbell;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * A baseline whose handlers share one lock-free queue. As in the node, a handler that finds no room sleeps until half
 * the queue is free.
 */
abstract class SharedQueueAddPath extends DoorbellAddPath {
    /** The limit of a drain: as many adds as the node drains from all its lanes together. */
    final int group;

    /** One for each handler. */
    private final List<Doorbell> rooms;

    SharedQueueAddPath(int handlers, Doorbell flusher) {
        super(flusher);
        group = handlers * GROUP;
        rooms = Stream.generate(Doorbell::new).limit(handlers).toList();
    }

    /** Any thread. */
    abstract boolean isHalfFree();

    /** May return early. Handler. */
    final void awaitRoom(int handler) {
        doorbell.ring();
        rooms.get(handler).sleep(Long.MAX_VALUE, this::isHalfFree);
    }

    /**
     * Starts at a random handler. On a busy machine, the first that wakes takes all the room, so a fixed order starves
     * the others. JMH then adds up the rates of handlers that ran one after another, and the score is far too high.
     * Flusher.
     */
    final void wakeHandlersIfHalfFree() {
        if (isHalfFree()) {
            int first = ThreadLocalRandom.current().nextInt(rooms.size());
            for (int i = 0; i < rooms.size(); i++) {
                rooms.get((first + i) % rooms.size()).ring();
            }
        }
    }
}
