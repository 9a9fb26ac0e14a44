package gcounter.maelstrom.cause.trace;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;

/**
 * An operation of a client, with its messages.
 *
 * @param row     its number in the history
 * @param value   the delta of an add, or the value of a successful read
 * @param code    as {@link History#code}
 * @param end     {@code Long.MAX_VALUE} if it never ended
 * @param request null if the journal does not have it
 */
public record ClientCall(int row, String client, String node, Operation operation, Outcome outcome, long value,
                         int code, long begin, long end, Packet request) {
    /** Whether the operation succeeded, and the journal has its reply. */
    public boolean isAcknowledged() {
        return outcome == Outcome.OK && hasReply();
    }

    /** Whether the journal has a reply. */
    public boolean hasReply() {
        return request != null && !request.replies().isEmpty();
    }

    /** Whether the client got any reply before it gave up. */
    public boolean isAnswered() {
        return outcome != Outcome.OPEN && code != History.KILLED && !hasTimedOut();
    }

    public boolean hasTimedOut() {
        return code == History.TIMED_OUT;
    }

    /** The reply to an operation that has one in the journal. */
    public Packet reply() {
        return request.replies().getFirst();
    }

    public boolean overlaps(ClientCall other) {
        return row != other.row && begin < other.end && other.begin < end;
    }
}
