package gcounter.maelstrom.cluster.process;

import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.services.message.JsonBuffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Writes to a node's stdin on a dedicated thread, so that a node that doesn't read can't block the test. The conductor
 * fills a buffer and queues it. While the queue is full it keeps filling the same buffer, so many messages share one
 * write.
 */
final class StdinWriter implements Runnable {
    private static final int BUFFERS = 4;
    private static final int CAPACITY = 1 << 14;
    private static final int LARGEST_KEPT = 1 << 20;

    private final OutputStream out;
    private final BlockingQueue<JsonBuffer> full = new ArrayBlockingQueue<>(BUFFERS);
    private final BlockingQueue<JsonBuffer> empty = new ArrayBlockingQueue<>(BUFFERS);
    private JsonBuffer current = new JsonBuffer(CAPACITY);
    private volatile boolean closing;

    StdinWriter(OutputStream out) {
        this.out = out;
    }

    /** The buffer to append messages to. Conductor's thread. */
    JsonBuffer current() {
        return current;
    }

    /** Queues the current buffer, unless the queue is full. Conductor's thread. */
    void flush() {
        if (current.length() > 0 && full.offer(current)) {
            JsonBuffer next = empty.poll();
            current = next == null ? new JsonBuffer(CAPACITY) : next;
        }
    }

    /** Closes the stream after the queued buffers are written. Any thread. */
    void close() {
        closing = true;
        full.offer(new JsonBuffer(0)); // wakes the writer if it has nothing to do
    }

    @Override
    public void run() {
        try (out) {
            OutputStream to = out;
            while (!closing || !full.isEmpty()) {
                JsonBuffer buffer = Uninterruptibles.takeUninterruptibly(full);
                try {
                    to.write(buffer.array(), 0, buffer.length());
                    to.flush();
                } catch (IOException _) {
                    // The node has closed its stdin or exited. NodeProcess reports an exit.
                    to = OutputStream.nullOutputStream();
                }
                if (buffer.array().length <= LARGEST_KEPT) { // a slow node can make a buffer huge
                    buffer.clear();
                    empty.offer(buffer);
                }
            }
        } catch (IOException _) {
            // The node has already closed the pipe.
        }
    }
}
