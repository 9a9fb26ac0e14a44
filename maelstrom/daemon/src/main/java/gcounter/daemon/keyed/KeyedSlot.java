package gcounter.daemon.keyed;

import gcounter.node.flusher.Replica;
import gcounter.node.intake.Event;
import gcounter.node.safeguard.Safeguard;
import gcounter.node.store.Backoff;
import gcounter.node.store.Call;
import gcounter.node.store.Claim;
import gcounter.node.store.ClaimedSlot;
import gcounter.node.store.SeqKv;
import gcounter.node.store.SlotKeys;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The slot for a node's adds with keys. The store accepts a commit only if it has recorded none of its keys. In the
 * same step it changes the slot and records them, so each key counts once, whoever sends it.
 *
 * <p>A CAS is repeated with the same keys until its outcome is known, and only a read follows its failure. A CAS with
 * other keys could succeed on top of it, and would count its adds without recording their keys.
 *
 * <p><b>The fence.</b> When the store refuses a commit because it knows a key, an earlier transmission may still be in
 * flight. That one would succeed once the store has expired the key. So before any add is answered, the slot gets a
 * value with a higher {@code fence}, and every CAS from the old value fails from then on. If the earlier transmission
 * came first after all, the next read shows its value, and the commit has happened. This works because no value of the
 * slot recurs: either the total or the fence grows, and a {@link Claim} offers no value twice.
 */
final class KeyedSlot extends ClaimedSlot {
    /** The most keys in a call, because stores limit a transaction: etcd to 128 operations. */
    static final int MAX_KEYS = 100;

    /** Learns the outcome of each commit. */
    interface Listener {
        void onCommitted(long total);

        /** The commit will never happen. The store knew these keys, each with the delta that it was used with. */
        void onRefused(JsonNode known);
    }

    private record Value(long total, long fence) {
        static Value of(JsonNode value) {
            return new Value(value.path("total").longValue(0), value.path("fence").longValue(0));
        }
    }

    private final Replica replica;
    private final Listener listener;
    private final Backoff backoff = new Backoff();
    /** The last value that this process is known to have written. */
    private Value held;
    /** The JSON that the CAS operations of this commit start from: {@code held}, unless the store has lost that. */
    private String from;
    /** The value of the commit in flight; null when there is none. */
    private Value target;
    /** Its keys, each with its delta. */
    private Map<String, Long> keys;
    /** Its CAS, while that has no answer. */
    private Call cas;
    private boolean cancelled;

    KeyedSlot(Replica replica, String entry, Listener listener) {
        super(replica.owner(), SlotKeys.key(entry, 0));
        this.replica = replica;
        this.listener = listener;
    }

    void claim(long remembered, LongConsumer onTotal) {
        new Claim(this, (value, isInherited) -> {
            held = new Value(value.total(), 0);
            onTotal.accept(held.total);
        }).startFrom(remembered);
    }

    @Override
    protected long committedTotal() {
        return held.total;
    }

    @Override
    protected void rewrite() {
        if (isIdle()) {
            commit(Map.of(), 0);
        }
    }

    @Safeguard("one commit with keys at a time")
    boolean isIdle() {
        return target == null;
    }

    /** Starts to commit adds with these keys and deltas; only while the slot is idle. */
    void commit(Map<String, Long> deltas, long sum) {
        keys = deltas;
        target = new Value(held.total + sum, sum == 0 ? held.fence + 1 : held.fence);
        cancelled = false;
        backoff.reset();
        from = text(held);
        send();
    }

    /**
     * Asks which of these keys the store has recorded. It refuses a read with a known key as it refuses a CAS.
     *
     * @param onKnown receives those keys, each with the delta that it was used with
     */
    void lookUp(List<PendingKey> asked, Consumer<JsonNode> onKnown) {
        Map<String, Long> deltas = new LinkedHashMap<>();
        asked.forEach(pending -> deltas.put(pending.key, 0L));
        owner.kv().readWithKeys(key(), deltas, new Backoff(), answer ->
                onKnown.accept(answer.error() == ErrorCode.KEYS_KNOWN ? answer.value() : MissingNode.getInstance()));
    }

    /** Fences the commit off, unless it has happened. Its keys are not sent again: the store may expire them. */
    void cancel() {
        cancelled = true;
        if (cas != null) {
            owner.kv().forget(cas);
            cas = null;
            raiseFence(MissingNode.getInstance());
        }
    }

    private void send() {
        if (cancelled) {
            raiseFence(MissingNode.getInstance());
        } else {
            cas = casWithKeys();
        }
    }

    @Safeguard("keys and total are one transaction")
    private Call casWithKeys() {
        return owner.kv().casWithKeys(key(), from, text(target), keys, backoff, this::onAnswer);
    }

    private void onAnswer(Event.Answer answer) {
        cas = null;
        switch (answer.error()) {
            case Event.Answer.NO_ERROR -> finish();
            case ErrorCode.KEY_DOES_NOT_EXIST -> recreate(this::send);
            case ErrorCode.KEYS_KNOWN -> raiseFence(answer.value());
            default -> findOut();
        }
    }

    /**
     * Repeats a write so that it creates the slot, which the store has lost. A replaced process must not do that,
     * because its total lacks the adds of its successor.
     */
    @Safeguard("the main slot confirms the creation of the slot for keys")
    private void recreate(Runnable write) {
        from = SeqKv.NOTHING;
        replica.unlessFenced(write);
    }

    @Safeguard("a read follows a failed CAS with keys")
    private void findOut() {
        read(backoff, () -> recreate(this::send), found -> {
            if (Value.of(found).equals(target)) {
                finish();
            } else {
                from = text(Value.of(found));
                send();
            }
        });
    }

    /** Prevents the commit from happening later, or finds that it has happened. */
    @Safeguard("a refused commit is fenced off")
    private void raiseFence(JsonNode known) {
        @Safeguard("no value recurs")
        Value raised = new Value(held.total, target.fence + 1);
        owner.kv().cas(key(), from, text(raised), backoff, answer -> {
            if (answer.succeeded()) {
                refuse(raised, known);
            } else {
                read(backoff, () -> recreate(() -> raiseFence(known)),
                        found -> onFenceFailed(Value.of(found), raised, known));
            }
        });
    }

    private void onFenceFailed(Value found, Value raised, JsonNode known) {
        if (found.equals(target)) {
            finish();
        } else if (found.equals(raised)) {
            refuse(raised, known);
        } else {
            from = text(found);
            raiseFence(known);
        }
    }

    private void finish() {
        held = target;
        target = null;
        listener.onCommitted(held.total);
    }

    private void refuse(Value raised, JsonNode known) {
        held = raised;
        target = null;
        listener.onRefused(known);
    }

    private String text(Value value) {
        return "{\"owner\":" + Outbox.quote(token()) + ",\"total\":" + value.total
                + (value.fence == 0 ? "" : ",\"fence\":" + value.fence) + '}';
    }
}
