package gcounter.node.rehearsal;

import static gcounter.node.wire.ByteBuilder.utf8;

import gcounter.node.store.SeqKv;
import gcounter.node.wire.ByteBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * The input of a rehearsal: the messages of clients, peers and the store to the node {@code n1}, one batch for each
 * read. It repeats one scene, on a clock that advances with the batches, so the node's timers need no real time.
 *
 * <p>A scene starts after a pause, in which gossip, a look-up and the repetition of a lost call fall due. Most of its
 * batches are as small as under Maelstrom. A few have enough adds for extra slots, and some scenes have a flood.
 *
 * <p>The private instance's handler reads it. Any thread may read the clock or close the script.
 */
final class Script extends InputStream {
    /** The fewest that keep the tail of a fast test short. With half as many, its p99 is a quarter higher. */
    private static final int SCENES = 10;
    private static final int BATCHES_PER_SCENE = 60;
    private static final int SCENES_PER_FLOOD = 5;
    /** Enough requests for extra slots. */
    private static final int BURST = 30;
    /** Enough requests for the shape scanner, the reply encoder and the flusher's own thread. */
    private static final int FLOOD = 250;
    private static final int CLIENTS = 40;
    private static final long BETWEEN_BATCHES = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BETWEEN_SCENES = TimeUnit.MILLISECONDS.toNanos(400);

    private static final byte[] ID = utf8("{\"id\":");
    private static final byte[] CLIENT = utf8(",\"src\":\"c");
    private static final byte[] ADD = utf8("\",\"dest\":\"n1\",\"body\":{\"type\":\"add\",\"delta\":");
    private static final byte[] READ = utf8("\",\"dest\":\"n1\",\"body\":{\"type\":\"read\"");
    private static final byte[] MESSAGE_ID = utf8(",\"msg_id\":");
    private static final byte[] END = utf8("}}\n");

    private final NodeWrites writes = new NodeWrites();
    private final ScriptedStore store = new ScriptedStore();
    private final ByteBuilder lines = new ByteBuilder(1 << 15);
    private ByteArrayInputStream unread;
    private int batches;
    private long requests;
    private volatile long now;
    private volatile boolean closed;

    Script() {
        message("c0", "\"type\":\"init\",\"node_id\":\"n1\",\"node_ids\":[\"n0\",\"n1\",\"n2\"],\"msg_id\":1");
        message("c0", "\"type\":\"unknown\",\"msg_id\":2");
        unread = new ByteArrayInputStream(lines.take());
    }

    /** The stream for the node's messages. */
    OutputStream output() {
        return writes;
    }

    /** The node's clock, in nanoseconds. */
    long now() {
        return now;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (unread.available() == 0) {
            if (closed || batches == SCENES * BATCHES_PER_SCENE) {
                return -1;
            }
            unread = new ByteArrayInputStream(nextBatch());
        }
        return unread.read(bytes, offset, length);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /** A read never waits for long, so a handler need not poll. */
    @Override
    public int available() {
        return 1;
    }

    @Override
    public void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the handler advances the clock
    private byte[] nextBatch() throws IOException {
        int scene = batches / BATCHES_PER_SCENE;
        int batch = batches % BATCHES_PER_SCENE;
        batches++;
        now += batch == 0 ? BETWEEN_SCENES : BETWEEN_BATCHES;
        for (String answer : store.answers()) {
            message(SeqKv.SERVICE, answer);
        }
        store.receive(writes.take());
        if (batch == 1) {
            gossip(scene);
        }
        for (int left = size(scene, batch); left > 0; left--) {
            request();
        }
        return lines.take();
    }

    /** How many requests a batch has. */
    private static int size(int scene, int batch) {
        return switch (batch) {
            case 40, 41, 42 -> BURST;
            case 50 -> scene % SCENES_PER_FLOOD == 0 ? FLOOD : BURST;
            default -> batch % 4;
        };
    }

    /** A third of the requests are adds, with the deltas of Maelstrom's workload. */
    private void request() {
        requests++;
        lines.append(ID).append(requests).append(CLIENT).append(1 + requests % CLIENTS);
        if (requests % 3 == 0) {
            lines.append(ADD).append(requests % 5);
        } else {
            lines.append(READ);
        }
        lines.append(MESSAGE_ID).append(requests).append(END);
    }

    /** The relay {@code n0} is silent for long enough that the node stands in for it at times. */
    private void gossip(int scene) {
        String peer = scene % 8 == 0 ? "n0" : "n2";
        message(peer, "\"type\":\"gossip\",\"totals\":{\"n0\":" + scene + ",\"n2\":" + requests + "}");
    }

    private void message(String source, String body) {
        lines.append(utf8("{\"id\":0,\"src\":\"" + source + "\",\"dest\":\"n1\",\"body\":{" + body)).append(END);
    }
}
