package gcounter.maelstrom.load;

import gcounter.services.message.Reply;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Finds the counter's value before a load: it reads all nodes until they have agreed for a second. Later reads are
 * checked relative to this value. Runs on the event loop.
 */
final class InitialValue {
    /** A client number that the load never reaches. */
    static final int CLIENT = 999_999_999;
    static final String READ = "{\"type\":\"read\",\"msg_id\":1}";

    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);
    /** Longer than nodes need for their gossip. */
    private static final long LONG_ENOUGH = TimeUnit.SECONDS.toNanos(1);

    private final Long[] values;
    private long since;
    private long nextRound = System.nanoTime();

    InitialValue(int nodes) {
        values = new Long[nodes];
    }

    /** Sends a read to each node when the next round is due. */
    void ask(long now, Consumer<Integer> each) {
        if (now - nextRound >= 0) {
            nextRound = now + INTERVAL;
            for (int node = 0; node < values.length; node++) {
                each.accept(node);
            }
        }
    }

    void take(int node, Reply reply, long now) {
        Long value = reply.integral() ? (Long) reply.value() : null;
        if (value == null || !value.equals(values[node])) {
            values[node] = value;
            since = now;
        }
    }

    /** Whether all have agreed for long enough. */
    boolean isReached(long now) {
        for (Long value : values) {
            if (value == null || !value.equals(values[0])) {
                return false;
            }
        }
        return now - since >= LONG_ENOUGH;
    }

    long value() {
        return values[0];
    }
}
