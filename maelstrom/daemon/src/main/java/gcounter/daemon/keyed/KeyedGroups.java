package gcounter.daemon.keyed;

import gcounter.daemon.keyed.WaitingSet.Entry;
import gcounter.node.flusher.Replica;
import gcounter.node.intake.Event;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Commits adds with keys in groups, the oldest first. If the store has recorded some of a group's keys before, it
 * refuses the commit. Those adds are repeats and get their reply. The rest of the group makes up the next commit
 * without new adds, because their repeats could delay it again. Flusher.
 *
 * <p>A <em>key</em> here is a client's idempotency key. The adds that carry it are its <em>attempts</em>, and only one
 * of them counts.
 *
 * <p>{@link PendingKeys} queues the keys and replies to their adds, and {@link KeyedSlot} talks to the store. This
 * class decides which keys go into each commit. Say that the keys a, b and c wait, and the store knows b:
 *
 * <ol>
 * <li>{@link #start} reserves room in the counter for all three deltas, and commits the group a, b, c. Then d arrives.
 * <li>The store refuses the commit and names b. In {@link #onRefused}, b leaves the queue to be answered as a repeat.
 *     The keys a and c are now <em>checked</em>: the store did not know them.
 * <li>{@link #start} commits a and c, and {@link #onCommitted} acknowledges them.
 * <li>{@link #start} commits d.
 * </ol>
 *
 * <p>If more keys wait than fit into one commit, a refusal for each group would be too slow. So after a refusal,
 * {@link LookAhead} checks the next keys with reads, and only checked keys are committed.
 */
final class KeyedGroups implements KeyedSlot.Listener {
    private final Replica replica;
    /** The name under which the counter holds these adds, such as {@code n0+keys}. */
    private final String entry;
    /** The entry's total in an earlier generation of the store. */
    private final long remembered;
    private final KeyedSlot slot;
    private final PendingKeys pending;
    private final LookAhead lookAhead;
    /** The keys of the commit in flight. */
    private final List<PendingKey> group = new ArrayList<>();
    private long groupSum;
    /** Whether the group has an add for which no client waits any more. */
    private boolean isAbandoned;
    /** Whether the read of {@link #rejectUnlessRepeat} is in flight. No commit starts meanwhile. */
    private boolean isCheckingOverflow;

    KeyedGroups(Replica replica, String entry, long remembered) {
        this.replica = replica;
        this.entry = entry;
        this.remembered = remembered;
        this.slot = new KeyedSlot(replica, entry, this);
        this.pending = new PendingKeys(replica, () -> isAbandoned = true);
        this.lookAhead = new LookAhead(pending, slot);
    }

    void claim(Runnable done) {
        slot.claim(remembered, total -> {
            replica.counter().merge(entry, total);
            replica.unlessFenced(done); // as for an extra slot
        });
    }

    /** Includes a commit that only a peer has seen, because that peer may have acknowledged a repeat of its adds. */
    long total() {
        return Math.max(remembered, replica.counter().total(entry));
    }

    void add(Event.KeyedAdd add) {
        pending.add(add);
    }

    /**
     * Starts a commit if adds wait and the slot is idle, and returns whether it did. It also starts the other calls
     * that are due: it cancels an abandoned commit, checks an add that would overflow, and reads ahead.
     */
    boolean start() {
        if (isAbandoned) {
            slot.cancel(); // no key is sent for longer than somebody waits for it
        }
        if (pending.queue().isEmpty() || !slot.isIdle() || isCheckingOverflow) {
            return false;
        }
        List<PendingKey> candidates = candidates();
        Map<String, Long> deltas = formGroup(candidates);
        boolean commits = !group.isEmpty();
        if (commits) {
            slot.commit(deltas, groupSum);
        } else if (!candidates.isEmpty()) {
            rejectUnlessRepeat(candidates.getFirst());
        }
        // The next keys are checked beside each commit. Without a commit, earlier reads have to end first.
        if (lookAhead.isNeeded() && (commits || !lookAhead.isReading())) {
            lookAhead.read();
        }
        return commits;
    }

    /** The keys for the next commit. */
    private List<PendingKey> candidates() {
        List<PendingKey> oldest = pending.next(KeyedSlot.MAX_KEYS);
        List<PendingKey> checked = oldest.stream().takeWhile(key -> key.stage == PendingKey.Stage.CHECKED).toList();
        if (!checked.isEmpty()) {
            return checked; // an unchecked key could get them refused again
        }
        if (lookAhead.isNeeded()) {
            return List.of(); // its reads will check them
        }
        return oldest;
    }

    /** Fills the group, up to a key that does not fit into the counter. */
    private Map<String, Long> formGroup(List<PendingKey> candidates) {
        Map<String, Long> deltas = new LinkedHashMap<>();
        for (PendingKey key : candidates) {
            if (!replica.admission().reserve(key.oldest().delta())) {
                break;
            }
            join(key, deltas);
        }
        return deltas;
    }

    private void join(PendingKey key, Map<String, Long> deltas) {
        long delta = key.oldest().delta();
        key.sendOldest();
        deltas.put(key.key, delta);
        groupSum += delta;
        group.add(key);
    }

    /** Rejects an add for which the counter has no room, unless the store knows its key: a repeat needs no room. */
    private void rejectUnlessRepeat(PendingKey key) {
        Entry<Event.KeyedAdd> oldest = key.attempts.getFirst();
        isCheckingOverflow = true;
        slot.lookUp(List.of(key), known -> {
            isCheckingOverflow = false;
            pending.onChecked(List.of(key), known);
            if (pending.isQueued(key) && key.attempts.getFirst() == oldest) {
                pending.rejectOldest(key);
            }
        });
    }

    @Override
    public void onCommitted(long total) {
        replica.counter().merge(entry, total);
        group.forEach(pending::onCommitted);
        lookAhead.onCommitted();
        dissolve();
    }

    @Override
    public void onRefused(JsonNode known) {
        group.forEach(pending::onRefused);
        pending.onChecked(group, known);
        if (!known.isEmpty()) {
            lookAhead.onRepeat();
        }
        dissolve();
    }

    private void dissolve() {
        replica.admission().release(groupSum);
        group.clear();
        groupSum = 0;
        isAbandoned = false;
    }

    int waiting() {
        return pending.waiting();
    }

    long repeated() {
        return pending.repeated();
    }
}
