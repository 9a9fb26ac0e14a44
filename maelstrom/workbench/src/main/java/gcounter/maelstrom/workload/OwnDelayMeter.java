package gcounter.maelstrom.workload;

import java.util.stream.Stream;

/**
 * Measures the workbench's own delay: how much sooner each operation would have ended if the workbench took no time.
 * It has two parts:
 * <ul>
 * <li><b>Issue:</b> how late the operation was sent, although it was due and its client was free.
 * <li><b>Reply:</b> how long its reply waited after it was read, or how long the workbench stalled while the operation
 * was in flight, whichever is more. A stalled workbench reads no replies, and its store does not answer.
 * </ul>
 *
 * <p>A client counts as free from the time at which its last operation would have ended without that delay. So a
 * backlog belongs to whoever caused it: after a stall of the workbench, the operations that queue for a client are late
 * because of the workbench. After a stall of a node, they are not.
 *
 * <p>Times are nanoseconds since the test began. Conductor's thread only.
 */
public final class OwnDelayMeter {
    private final StallMeter stalls = new StallMeter();
    private final OwnDelays delays = new OwnDelays();
    private final Worker[] workers;
    private long replyWait;

    private static final class Worker {
        /** When it would have become free without the workbench's delay. */
        private long freeSince;
        /** When its latest request was sent, how late that was, and the total of all stalls until then. */
        private long issued;
        private long issueDelay;
        private long stalledBefore;
    }

    OwnDelayMeter(int workers) {
        this.workers = Stream.generate(Worker::new).limit(workers).toArray(Worker[]::new);
    }

    public StallMeter stalls() {
        return stalls;
    }

    /** The delays of the successful operations so far. */
    public OwnDelays delays() {
        return delays;
    }

    /** Sets how long the replies that the clients receive next have waited since they were read. */
    public void repliesWaited(long nanos) {
        replyWait = nanos;
    }

    void onIssued(int index, long due, long now) {
        Worker worker = workers[index];
        long couldIssue = Math.max(due, worker.freeSince);
        worker.issued = now;
        worker.issueDelay = Math.max(0, now - couldIssue);
        worker.stalledBefore = stalls.total();
    }

    void onSuccess(int index, long due, long now) {
        Worker worker = workers[index];
        long inFlight = now - worker.issued;
        long stalled = stalls.total() - worker.stalledBefore;
        long replyDelay = Math.min(inFlight, Math.max(replyWait, stalled));
        delays.record(due, now - due, worker.issueDelay, replyDelay);
        worker.freeSince = now - worker.issueDelay - replyDelay;
    }

    void onFailure(int index, long now) {
        workers[index].freeSince = now;
    }

    /** The worker's node is down. The operations that pile up until it is back don't wait for the workbench. */
    void onSuspended(int index) {
        workers[index].freeSince = Long.MAX_VALUE;
    }
}
