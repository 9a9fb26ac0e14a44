package gcounter.maelstrom.workload;

import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/** Nodes whose latency is known by construction. Each answers its requests in their order. */
enum TimedNode {
    /** Answers each request after half a millisecond. */
    QUICK,
    /** Answers each request after 100 ms. */
    DELAYED,
    /** Answers request k no earlier than k / 975 s after the start, so it catches up when it gets requests late. */
    PACED,
    /** Takes one request at a time, and 1.05 ms for each. */
    SERIAL,
    /** Takes one request at a time, and sleeps for half a second at every 700th. */
    NAPPING;

    static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    /** Starts a node, which maps the arrival of its next request to the time of the reply. */
    LongUnaryOperator start() {
        return new LongUnaryOperator() {
            private long requests;
            private long lastReply;

            @Override
            public long applyAsLong(long arrival) {
                requests++;
                long turn = Math.max(arrival, lastReply);
                lastReply = switch (TimedNode.this) {
                    case QUICK -> arrival + MILLI / 2;
                    case DELAYED -> arrival + 100 * MILLI;
                    case PACED -> Math.max(arrival, requests * 1000 * MILLI / 975);
                    case SERIAL -> turn + MILLI * 105 / 100;
                    case NAPPING -> turn + (requests % 700 == 0 ? 500 * MILLI : MILLI / 10);
                };
                return lastReply;
            }
        };
    }
}
