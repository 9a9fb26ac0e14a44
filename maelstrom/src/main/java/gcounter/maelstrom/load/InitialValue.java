package gcounter.maelstrom.load;

import gcounter.maelstrom.cluster.net.Reply;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Where the counter stands before a load: all nodes are asked again and again, until they have answered the same for a
 * while. From there on counts what is read. Loop's thread.
 */
final class InitialValue {
    /** The number of a client that the load will not come to. */
    static final int CLIENT = 999_999_999;
    static final String READ = "{\"type\":\"read\",\"msg_id\":1}";

    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);
    /** Longer than nodes need to tell each other. */
    private static final long LONG_ENOUGH = TimeUnit.SECONDS.toNanos(1);

    private final Long[] values;
    private long since;
    private long nextRound = System.nanoTime();

    InitialValue(int nodes) {
        values = new Long[nodes];
    }

    /** Has each node asked, if it is time for that. */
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
