package gcounter.daemon.keyed;

import gcounter.daemon.keyed.WaitingSet.Entry;
import gcounter.node.flusher.Replica;
import gcounter.node.intake.Event;
import gcounter.node.safeguard.Safeguard;
import gcounter.node.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * The queue of keys that wait for the store, and the replies to their adds. A repeat joins the first add with its key,
 * so it takes no place in the queue or in a commit. A key stays in the queue while its commit is in flight.
 *
 * <p>An add that expires cancels the commit of its whole group. After a stall, the oldest adds are always about to
 * expire, and no commit would succeed again. So the queue drops the keys that have too little time left.
 */
final class PendingKeys {
    private static final String EXPIRED =
            "seq-kv has not confirmed the add for 4 s; it may still be counted: repeat it with the same key";
    private static final String DROPPED =
            "the add has waited too long for seq-kv to confirm it within 4 s: repeat it with the same key";
    /** The round trips that a new key needs: for a refused commit, or for the look-ahead, and one as a reserve. */
    private static final int ROUND_TRIPS_IF_NEW = 5;
    /** The same for a key that has been through either. */
    private static final int ROUND_TRIPS_IF_CHECKED = 2;
    /** Covers the pauses of a store that is usually fast. */
    private static final long MIN_ROUND_TRIP = TimeUnit.MILLISECONDS.toNanos(20);
    /** A new key needs at most half an add's time, so it is sent however slow the last round trips were. */
    private static final long MAX_ROUND_TRIP = TimeUnit.SECONDS.toNanos(2) / ROUND_TRIPS_IF_NEW;

    private final Replica replica;
    private final Map<String, PendingKey> queue = new LinkedHashMap<>();
    /** All adds without a reply: those in the queue, and the repeats that wait for a read of the slots. */
    private final WaitingSet<Event.KeyedAdd> unanswered;
    private final Runnable onAbandoned;
    private long repeated;

    /** @param onAbandoned runs when the commit in flight has an add for which no client waits any more */
    PendingKeys(Replica replica, Runnable onAbandoned) {
        this.replica = replica;
        this.unanswered = new WaitingSet<>(replica.replies(), ErrorCode.TIMED_OUT, EXPIRED, this::onExpired);
        this.onAbandoned = onAbandoned;
    }

    void add(Event.KeyedAdd add) {
        queue.computeIfAbsent(add.key(), PendingKey::new).add(unanswered.add(add));
    }

    /** The keys, the oldest first. */
    Collection<PendingKey> queue() {
        return queue.values();
    }

    /** Returns up to so many of the oldest keys that are in no commit. It drops those that have too little time. */
    List<PendingKey> next(int most) {
        long roundTrip = Math.clamp(replica.owner().kv().roundTrip(), MIN_ROUND_TRIP, MAX_ROUND_TRIP);
        List<PendingKey> next = new ArrayList<>();
        for (Iterator<PendingKey> keys = queue.values().iterator(); keys.hasNext() && next.size() < most; ) {
            PendingKey key = keys.next();
            if (key.sent != null) {
                continue;
            }
            if (hasTime(key, roundTrip)) {
                next.add(key);
            } else {
                keys.remove();
                key.attempts.forEach(attempt -> fail(attempt, ErrorCode.TIMED_OUT, DROPPED));
            }
        }
        return next;
    }

    private boolean hasTime(PendingKey key, long roundTrip) {
        int roundTrips = key.stage == PendingKey.Stage.NEW ? ROUND_TRIPS_IF_NEW : ROUND_TRIPS_IF_CHECKED;
        return replica.replies().untilExpiry(key.newest().readAt()) >= roundTrips * roundTrip;
    }

    private void onExpired(Entry<Event.KeyedAdd> attempt) {
        PendingKey key = queue.get(attempt.request().key());
        if (key == null || key.attempts.peekFirst() != attempt) {
            return; // a repeat that waited for a read of the slots
        }
        key.removeOldest();
        if (key.sent == null) {
            removeIfUnused(key);
        } else if (!key.isAwaited()) {
            onAbandoned.run();
        }
    }

    private void removeIfUnused(PendingKey key) {
        if (key.attempts.isEmpty()) {
            queue.remove(key.key);
        }
    }

    /** Answers the adds of a key that this node has committed. */
    void onCommitted(PendingKey key) {
        for (Entry<Event.KeyedAdd> attempt : settle(key, key.sent.request().delta())) {
            acknowledge(attempt, attempt != key.sent);
        }
    }

    /** Takes a key out of its commit, which will never happen. It keeps its place in the queue. */
    void onRefused(PendingKey key) {
        key.sent = null;
        removeIfUnused(key);
    }

    /**
     * Answers the adds of those keys that the store has recorded before. It skips the keys of the commit in flight,
     * because they have to wait for its fence.
     *
     * @param known keys with their deltas
     */
    void onChecked(Collection<PendingKey> keys, JsonNode known) {
        List<Entry<Event.KeyedAdd>> repeats = new ArrayList<>();
        for (PendingKey key : keys) {
            key.stage = PendingKey.Stage.CHECKED;
            JsonNode delta = known.get(key.key);
            if (delta != null && key.sent == null && isQueued(key)) {
                repeats.addAll(settle(key, delta.longValue(0)));
            }
        }
        if (!repeats.isEmpty()) {
            readSlots(() -> repeats.forEach(repeat -> acknowledge(repeat, true)));
        }
    }

    boolean isQueued(PendingKey key) {
        return queue.get(key.key) == key;
    }

    @Safeguard("reads include an acknowledged repeat")
    private void readSlots(Runnable done) {
        replica.reader().readOthers(done);
    }

    /** Removes a key that has counted with this delta. It rejects the adds with another one, and returns the rest. */
    private List<Entry<Event.KeyedAdd>> settle(PendingKey key, long delta) {
        queue.remove(key.key);
        List<Entry<Event.KeyedAdd>> same = new ArrayList<>(key.attempts.size());
        for (Entry<Event.KeyedAdd> attempt : key.attempts) {
            if (attempt.request().delta() == delta) {
                same.add(attempt);
            } else {
                fail(attempt, ErrorCode.PRECONDITION_FAILED,
                        "the key \"" + key.key + "\" was used for an add of " + delta + " before; nothing was added");
            }
        }
        return same;
    }

    private void acknowledge(Entry<Event.KeyedAdd> attempt, boolean isRepeat) {
        if (replica.owner().failure() != null) {
            return; // the process is fenced, so the add gets an error when it ends
        }
        if (!unanswered.remove(attempt)) {
            return; // it has expired
        }
        Event.KeyedAdd add = attempt.request();
        if (isRepeat) {
            repeated++;
            if (add.client().origin() instanceof KeyedAdds.RepeatListener listener) {
                listener.onRepeat();
            }
        }
        replica.replies().addOk(add.client(), add.messageId(), add.readAt());
    }

    /** Rejects the oldest add of a key, because the counter has no room for it. */
    void rejectOldest(PendingKey key) {
        Entry<Event.KeyedAdd> attempt = key.removeOldest();
        removeIfUnused(key);
        unanswered.remove(attempt);
        replica.admission().reject(attempt.request(), attempt.request().delta());
    }

    private void fail(Entry<Event.KeyedAdd> attempt, int code, String text) {
        unanswered.remove(attempt);
        replica.replies().error(attempt.request(), code, text);
    }

    /** How many adds wait for their reply. */
    int waiting() {
        return unanswered.size();
    }

    /** How many repeats were acknowledged. */
    long repeated() {
        return repeated;
    }
}
