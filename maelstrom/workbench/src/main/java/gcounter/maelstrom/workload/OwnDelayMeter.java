package gcounter.maelstrom.workload;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Measures the workbench's own delay: the time in which an operation certainly waited for the workbench. This is a
 * lower bound of the workbench's part in the latency. It has two parts:
 * <ul>
 * <li><b>Issue:</b> how long the operation was due until the workbench turned to it.
 * <li><b>Reply:</b> how long its reply waited after it was read.
 * </ul>
 *
 * <p>The time in flight never counts, because the node may have held the request. Neither does the wait for a free
 * client, because the node may set the pace.
 *
 * <p>A <i>stall</i> is a time in which the workbench runs more than a millisecond late. {@link StallMeter} finds the
 * stalls. If an operation becomes due during a stall, the rest of the stall is its issue delay. But a node that was
 * behind or asleep would have delayed that operation anyway. Such a node answers faster or slower than it did before
 * the stall, so the meter subtracts that difference. For example, an add waits 20 ms for a stall to end, and the node
 * answers it in 6 ms. The last add before the stall took 1 ms, so the issue delay is 15 ms.
 *
 * <p>If a node sleeps or would fall behind only during a stall, its answers don't show that. The whole delay then
 * counts as the workbench's, so the lower bound does not hold in that case.
 *
 * <p>Times are nanoseconds on the clock of {@link Clients}. Conductor's thread only.
 */
public final class OwnDelayMeter {
    /** Bounds the memory while a backlog lasts. Further stalls don't count. */
    private static final int MOST_STALLS = 1 << 12;

    private final OwnDelays delays = new OwnDelays();
    private final Worker[] workers;
    /** The stalls in which operations may have become due that are not sent yet, the oldest first. */
    private final Queue<Holdup> holdups = new ArrayDeque<>();
    private Stall latestStall = Stall.NONE;
    private long start;
    private long replyWait;
    /** The latencies of the latest add and the latest read, without their delays. */
    private long addLatency;
    private long readLatency;

    /** A stall, with the latest latencies before it. */
    private record Holdup(Stall stall, long addLatency, long readLatency) {
    }

    private static final class Worker {
        private long freeSince = Long.MIN_VALUE;
        /** How late its latest request was sent, and the stall in which it became due, or null. */
        private long issueDelay;
        private Holdup holdup;
    }

    OwnDelayMeter(int workers) {
        this.workers = Stream.generate(Worker::new).limit(workers).toArray(Worker[]::new);
    }

    void begin(long now) {
        start = now;
        holdups.clear();
    }

    /** The delays of the successful operations so far. */
    public OwnDelays delays() {
        return delays;
    }

    /** Takes a stall that has just ended. */
    public void onStall(Stall stall) {
        latestStall = stall;
        if (holdups.size() < MOST_STALLS) {
            holdups.add(new Holdup(stall, addLatency, readLatency));
        }
    }

    /** Sets how long the replies that the clients receive next have waited since they were read. */
    public void repliesWaited(long nanos) {
        replyWait = nanos;
    }

    void onIssued(int index, long due, long now) {
        Worker worker = workers[index];
        worker.holdup = holdupAt(due);
        if (worker.holdup == null) {
            worker.issueDelay = Math.max(0, now - Math.max(due, worker.freeSince));
        } else {
            worker.issueDelay = worker.holdup.stall.end() - due;
        }
    }

    /** Operations are sent in the order in which they are due, so earlier stalls are no longer needed. */
    private Holdup holdupAt(long due) {
        while (!holdups.isEmpty() && holdups.peek().stall.end() <= due) {
            holdups.remove();
        }
        Holdup next = holdups.peek();
        return next != null && next.stall.begin() <= due ? next : null;
    }

    void onSuccess(int index, boolean isAdd, long due, long now) {
        Worker worker = workers[index];
        long latency = now - due;
        long issueDelay = worker.issueDelay;
        long replyDelay = Math.min(replyWait, latency - issueDelay);
        double waited = latestStall.end() > now - replyDelay ? latestStall.waitedOf(replyDelay) : 0;
        if (worker.holdup != null) {
            long before = isAdd ? worker.holdup.addLatency : worker.holdup.readLatency;
            long rest = latency - issueDelay - replyDelay;
            issueDelay = Math.max(0, issueDelay - Math.abs(rest - before));
            waited += worker.holdup.stall.waitedOf(issueDelay);
        }
        delays.record(due - start, latency, issueDelay, replyDelay, waited);
        if (isAdd) {
            addLatency = latency - issueDelay - replyDelay;
        } else {
            readLatency = latency - issueDelay - replyDelay;
        }
        worker.freeSince = now;
    }

    void onFailure(int index, long now) {
        workers[index].freeSince = now;
    }

    /** The worker's node is down. The operations that pile up until it is back don't wait for the workbench. */
    void onSuspended(int index) {
        workers[index].freeSince = Long.MAX_VALUE;
    }
}
