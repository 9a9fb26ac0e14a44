package gcounter.node.reply;

import gcounter.node.intake.Event;
import java.util.ArrayDeque;
import java.util.Deque;

/** A backlog of requests that came as events, and keep all their fields while they wait. */
public final class WaitingEvents<R extends Event.Request> extends Backlog {
    private final Deque<R> queue = new ArrayDeque<>();

    /** Makes a backlog whose requests expire with this error. */
    public WaitingEvents(Replies replies, int code, String text) {
        super(replies, code, text);
    }

    /** The requests, the oldest first. Whoever removes one has to answer it. */
    public Deque<R> queue() {
        return queue;
    }

    @Override
    public int size() {
        return queue.size();
    }

    @Override
    protected long oldestReadAt() {
        return queue.getFirst().readAt();
    }

    @Override
    protected void failOldest(int code, String text) {
        replies.error(queue.removeFirst(), code, text);
    }
}
