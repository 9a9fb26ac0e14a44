package gcounter.maelstrom.workload;

/**
 * A reply that matches no pending request.
 *
 * @param node   the index of the sender
 * @param client the destination
 * @param id     its {@code in_reply_to}, or {@code Reply.NONE}
 * @param time   when it came, in nanoseconds since the test began
 */
public record UnsolicitedReply(Kind kind, int node, String client, long id, long time) {
    /** The reasons why no request was pending. */
    public enum Kind {
        /** The request had timed out. */
        LATE,
        /** The reply is late, but the node was paused or killed, or the workbench stalled. */
        EXCUSED,
        /** Its request was answered before. */
        SECOND,
        /** Nobody made that request. */
        UNKNOWN
    }

    /** This reply at time 0. For one that came before the first operation, when the clock may have had no origin. */
    UnsolicitedReply atStart() {
        return new UnsolicitedReply(kind, node, client, id, 0);
    }
}
