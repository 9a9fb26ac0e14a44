package gcounter.daemon.keyed;

import java.util.List;

/**
 * Finds the repeats in a long queue before they reach a commit. One key that the store knows costs its group three
 * round trips instead of one: the refusal, the fence, and the commit of the rest. A node that is behind would stay
 * behind, because its clients repeat their adds for that very reason. So after a refusal, reads check the keys of the
 * next groups while a commit is in flight.
 */
final class LookAhead {
    /** How far it reads beyond the commit in flight. That fills a commit even if two keys of three are known. */
    private static final int KEYS_AHEAD = 3 * KeyedSlot.MAX_KEYS;
    /** It stops after so many commits without a repeat, because the reads cost the store work too. */
    private static final int COMMITS = 8;

    private final PendingKeys pending;
    private final KeyedSlot slot;
    private int commitsLeft;
    private int readsInFlight;

    LookAhead(PendingKeys pending, KeyedSlot slot) {
        this.pending = pending;
        this.slot = slot;
    }

    /** Whether keys have to be checked before their commit. A short queue can afford a refusal. */
    boolean isNeeded() {
        return commitsLeft > 0 && pending.queue().size() > KeyedSlot.MAX_KEYS;
    }

    boolean isReading() {
        return readsInFlight > 0;
    }

    /** Notes that the store has known a key. */
    void onRepeat() {
        commitsLeft = COMMITS;
    }

    void onCommitted() {
        commitsLeft = Math.max(0, commitsLeft - 1);
    }

    /** Starts the reads for those of the next keys that have had none. */
    void read() {
        List<PendingKey> unasked =
                pending.next(KEYS_AHEAD).stream().filter(key -> key.stage == PendingKey.Stage.NEW).toList();
        for (int from = 0; from < unasked.size(); from += KeyedSlot.MAX_KEYS) {
            read(unasked.subList(from, Math.min(from + KeyedSlot.MAX_KEYS, unasked.size())));
        }
    }

    private void read(List<PendingKey> batch) {
        readsInFlight++;
        batch.forEach(key -> key.stage = PendingKey.Stage.ASKED);
        slot.lookUp(batch, known -> {
            readsInFlight--;
            if (!known.isEmpty()) {
                onRepeat();
            }
            pending.onChecked(batch, known);
        });
    }
}
