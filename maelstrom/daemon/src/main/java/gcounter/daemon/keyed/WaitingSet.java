package gcounter.daemon.keyed;

import gcounter.node.intake.Event;
import gcounter.node.reply.Backlog;
import gcounter.node.reply.Replies;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/** A backlog of requests that are answered in any order. They expire in the order of their arrival. */
final class WaitingSet<R extends Event.Request> extends Backlog {
    private final Set<Entry<R>> entries = new LinkedHashSet<>();
    private final Consumer<Entry<R>> onExpired;

    /** A request's place in the set. It has an identity, because a client can send two requests that are equal. */
    static final class Entry<R> {
        private final R request;

        private Entry(R request) {
            this.request = request;
        }

        R request() {
            return request;
        }
    }

    /**
     * Makes a backlog whose requests expire with this error.
     *
     * @param onExpired receives each request that has left the set with that error
     */
    WaitingSet(Replies replies, int code, String text, Consumer<Entry<R>> onExpired) {
        super(replies, code, text);
        this.onExpired = onExpired;
    }

    Entry<R> add(R request) {
        Entry<R> entry = new Entry<>(request);
        entries.add(entry);
        return entry;
    }

    /** Returns whether the request was still waiting. If so, the caller has to answer it. */
    boolean remove(Entry<R> entry) {
        return entries.remove(entry);
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    protected long oldestReadAt() {
        return entries.iterator().next().request.readAt();
    }

    @Override
    protected void failOldest(int code, String text) {
        Entry<R> oldest = entries.iterator().next();
        entries.remove(oldest);
        replies.error(oldest.request, code, text);
        onExpired.accept(oldest);
    }
}
