package gcounter.maelstrom.workload;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The queue of adds that are retried with the same key until their outcome is certain. An add in doubt stays in doubt
 * if a retry is rejected, because the earlier attempt may have happened. Runs on the thread of {@link Clients}.
 */
public final class Repeats {
    /** How long an add is retried, from its first attempt. */
    static final long LIMIT = TimeUnit.SECONDS.toNanos(60);
    /** The pause between two attempts, which gives an overloaded node time to recover. */
    static final long REST = TimeUnit.MILLISECONDS.toNanos(100);

    private final byte[] keyPrefix;
    /** Ordered by due time, because all pauses are equally long. */
    private final Queue<Repeat> resting = new ArrayDeque<>();
    private long adds;
    private long attempts;

    /** @param keyPrefix the prefix of all keys: ASCII without quotes, and unique to this run */
    public Repeats(String keyPrefix) {
        this.keyPrefix = keyPrefix.getBytes(StandardCharsets.US_ASCII);
    }

    byte[] keyPrefix() {
        return keyPrefix;
    }

    /** The number of adds that wait for their next attempt. */
    int resting() {
        return resting.size();
    }

    /** The first add that is due, or null. */
    Repeat due(long time) {
        return resting.isEmpty() || resting.peek().due() > time ? null : resting.peek();
    }

    void removeFirst() {
        resting.remove();
    }

    /**
     * Records the end of an attempt, and schedules a retry if needed.
     *
     * @param client  the client that made the attempt
     * @param begun   when the first attempt began
     * @param outcome of this attempt alone
     * @return the add's outcome, or OPEN if it will be retried
     */
    Outcome end(ClientState client, long time, long begun, Outcome outcome, int code) {
        Repeat before = client.repeat;
        attempts += before == null ? 0 : 1;
        if (outcome == Outcome.OK) {
            return Outcome.OK;
        }
        Outcome known = before == null || outcome == Outcome.INFO ? outcome : before.outcome();
        if (time - begun >= LIMIT || outcome == Outcome.FAIL && !ErrorCodes.isTemporary(code)) {
            return known;
        }
        adds += before == null ? 1 : 0;
        resting.add(new Repeat(client.row, client.node, known, code, time + REST));
        return Outcome.OPEN;
    }

    /** The number of adds that needed a retry. */
    public long adds() {
        return adds;
    }

    /** The number of retries. */
    public long attempts() {
        return attempts;
    }

    /**
     * A scheduled retry.
     *
     * @param row     the add's row in the history
     * @param node    the node of the last attempt
     * @param outcome INFO if any attempt may have happened, otherwise FAIL
     * @param code    the error code of the last attempt
     * @param due     when to retry, in nanoseconds since the test's start
     */
    record Repeat(int row, int node, Outcome outcome, int code, long due) {
    }
}
