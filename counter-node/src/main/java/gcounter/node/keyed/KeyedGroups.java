package gcounter.node.keyed;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.flusher.Replica;
import gcounter.node.intake.Event;
import gcounter.node.reply.WaitingEvents;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.safeguard.Safeguard;
import gcounter.node.wire.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Commits adds with keys in groups. If the store has recorded some of a group's keys before, it refuses the commit.
 * Those adds are repeats and get their reply. The rest of the group makes up the next commit without new adds, because
 * their repeats could delay it again.
 */
final class KeyedGroups implements KeyedSlot.Listener {
    /** Bounded, because stores limit a transaction: etcd to 128 operations. */
    private static final int MAX_GROUP = 100;
    private static final String EXPIRED =
            "seq-kv has not confirmed the add for 4 s; it may still be counted: repeat it with the same key";

    private final Replica replica;
    private final String entry;
    private final KeyedSlot slot;
    private final Deque<Event.KeyedAdd> waiting;
    /** The adds of the commit in flight that have not expired. */
    private final Deque<Event.KeyedAdd> group;
    /** Adds whose keys the store had recorded before. They wait until this node has read the slot that holds them. */
    private final WaitingRequests repeats;
    private int groupSize;
    private long groupSum;
    /** How many adds of a refused group are at the head of {@code waiting}. */
    private int rest;
    private boolean lookingUp;

    KeyedGroups(Replica replica, String entry) {
        this.replica = replica;
        this.entry = entry;
        this.slot = new KeyedSlot(replica.owner(), entry, this);
        this.group = new WaitingEvents<Event.KeyedAdd>(replica.replies(), ErrorCode.TIMED_OUT, EXPIRED).queue();
        this.waiting = new WaitingEvents<Event.KeyedAdd>(replica.replies(), ErrorCode.TIMED_OUT, EXPIRED).queue();
        this.repeats = new WaitingRequests(replica.replies(), ErrorCode.TIMED_OUT, EXPIRED);
    }

    void claim(Runnable done) {
        slot.claim(total -> {
            replica.counter().merge(entry, total);
            done.run();
        });
    }

    void add(Event.KeyedAdd add) {
        waiting.addLast(add);
    }

    /** Starts a commit if adds wait and the slot is idle, and returns whether it did. */
    boolean start() {
        if (group.size() < groupSize) {
            slot.cancel(); // an add has expired, and no key is sent for longer than somebody waits for it
        }
        if (waiting.isEmpty() || !slot.isIdle() || lookingUp) {
            return false;
        }
        Map<String, Long> deltas = formGroup(rest > 0 ? rest : MAX_GROUP);
        rest = 0;
        groupSize = group.size();
        if (groupSize > 0) {
            slot.commit(deltas, groupSum);
        } else {
            lookUp(waiting.getFirst());
        }
        return groupSize > 0;
    }

    /** Moves the oldest adds into the group, up to a key that occurs twice or an add that has no room. */
    private Map<String, Long> formGroup(int atMost) {
        Map<String, Long> deltas = new LinkedHashMap<>();
        while (deltas.size() < atMost && !waiting.isEmpty() && !isTwice(waiting.getFirst(), deltas)) {
            if (!replica.admission().reserve(waiting.getFirst().delta())) {
                break;
            }
            Event.KeyedAdd add = waiting.removeFirst();
            deltas.put(add.key(), add.delta());
            groupSum += add.delta();
            group.addLast(add);
        }
        return deltas;
    }

    /** Rejects an add for which the counter has no room, unless the store knows its key: a repeat needs no room. */
    private void lookUp(Event.KeyedAdd add) {
        lookingUp = true;
        slot.lookUp(add.key(), used -> {
            lookingUp = false;
            if (!waiting.remove(add)) {
                return; // it has expired
            }
            if (used == null) {
                replica.admission().reject(add, add.delta());
            } else {
                onKnownKey(add, used);
                confirmRepeats();
            }
        });
    }

    @Safeguard("a group has each key once")
    private static boolean isTwice(Event.KeyedAdd add, Map<String, Long> deltas) {
        return deltas.containsKey(add.key());
    }

    @Override
    public void onCommitted(long total) {
        replica.spread(entry, total);
        group.forEach(add -> replica.replies().addOk(add.client(), add.messageId(), add.readAt()));
        dissolve();
    }

    @Override
    public void onRefused(JsonNode known) {
        Deque<Event.KeyedAdd> others = new ArrayDeque<>();
        for (Event.KeyedAdd add : group) {
            JsonNode used = known.get(add.key());
            if (used == null) {
                others.addFirst(add);
            } else {
                onKnownKey(add, used);
            }
        }
        others.forEach(waiting::addFirst);
        rest = others.size();
        dissolve();
        confirmRepeats();
    }

    /** @param used the delta that the store has recorded with the add's key */
    private void onKnownKey(Event.KeyedAdd add, JsonNode used) {
        if (used.longValue() == add.delta()) {
            repeats.add(add.client(), add.messageId(), add.readAt());
        } else {
            replica.replies().error(add, ErrorCode.PRECONDITION_FAILED,
                    "the key \"" + add.key() + "\" was used for an add of " + used + " before; nothing was added");
        }
    }

    private void confirmRepeats() {
        if (repeats.size() > 0) {
            acknowledgeRepeats(repeats.ticket());
        }
    }

    @Safeguard("reads include an acknowledged repeat")
    private void acknowledgeRepeats(long ticket) {
        replica.reader().readOthers(() -> repeats.acknowledge(ticket));
    }

    private void dissolve() {
        replica.admission().release(groupSum);
        group.clear();
        groupSize = 0;
        groupSum = 0;
    }

    int waiting() {
        return waiting.size() + group.size() + repeats.size();
    }

    long repeated() {
        return repeats.ticket();
    }
}
