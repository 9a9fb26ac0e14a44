package gcounter.daemon.keyed;

import gcounter.daemon.keyed.WaitingSet.Entry;
import gcounter.node.intake.Event;
import java.util.ArrayDeque;
import java.util.Deque;

/** A key whose outcome this node does not know yet, with the adds that wait for that outcome. */
final class PendingKey {
    /** What this node has learned about the key. */
    enum Stage {
        NEW,
        /** A read for it is in flight. */
        ASKED,
        /** A read or a refused commit has not found it in the store. */
        CHECKED
    }

    final String key;
    /** The first add and its repeats, the oldest first. Empty only while the key is in a commit. */
    final Deque<Entry<Event.KeyedAdd>> attempts = new ArrayDeque<>(1);
    Stage stage = Stage.NEW;
    /** The add that the commit in flight counts; null while the key is in no commit. */
    Entry<Event.KeyedAdd> sent;
    /** The number of attempts with the delta of {@link #sent}. Counting them at each expiry would be quadratic. */
    private int awaiting;

    PendingKey(String key) {
        this.key = key;
    }

    void add(Entry<Event.KeyedAdd> attempt) {
        attempts.addLast(attempt);
        if (isLikeTheSent(attempt)) {
            awaiting++;
        }
    }

    Entry<Event.KeyedAdd> removeOldest() {
        Entry<Event.KeyedAdd> attempt = attempts.removeFirst();
        if (isLikeTheSent(attempt)) {
            awaiting--;
        }
        return attempt;
    }

    /** Makes the oldest add the one that a commit counts. */
    void sendOldest() {
        sent = attempts.getFirst();
        awaiting = (int) attempts.stream().filter(this::isLikeTheSent).count();
    }

    private boolean isLikeTheSent(Entry<Event.KeyedAdd> attempt) {
        return sent != null && attempt.request().delta() == sent.request().delta();
    }

    Event.KeyedAdd oldest() {
        return attempts.getFirst().request();
    }

    Event.KeyedAdd newest() {
        return attempts.getLast().request();
    }

    /** Whether a client still waits for the add that was sent. */
    boolean isAwaited() {
        return awaiting > 0;
    }
}
