package gcounter.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.JsonText;
import gcounter.node.wire.Outbox;
import java.util.function.Consumer;

/**
 * A slot of this process, with the token that the process writes there. If the slot shows another token after its
 * {@link Claim}, the process has been replaced, and its {@link Owner} is fenced.
 *
 * <p>After a <em>restore</em> from a backup, a slot may hold less than this process has committed: a {@link Rollback}.
 * Flusher.
 */
public abstract class ClaimedSlot {
    protected final Owner owner;
    private final String key;
    private String token;

    protected ClaimedSlot(Owner owner, String key) {
        this.owner = owner;
        this.key = key;
        this.token = owner.token();
    }

    /** The largest total that the store has confirmed for this slot. */
    protected abstract long committedTotal();

    /** Writes that total again. Does nothing during a commit, which has the same effect. */
    protected abstract void rewrite();

    /** The slot's key in the store. */
    protected final String key() {
        return key;
    }

    /** The token in this process's values of the slot. It does not change once the claim has ended. */
    protected final String token() {
        return token;
    }

    /** Takes a token that no value has had. Values with an earlier one then count as foreign. */
    final void renewToken() {
        token = owner.newToken();
    }

    final boolean isOurs(JsonNode value) {
        return value.path("owner").asText().equals(token);
    }

    /**
     * Reads the slot. The answer may be stale, but is never older than this process's last change, so it can't show an
     * owner from before the claim, unless the store was restored.
     *
     * @param onLost runs if the store has lost the slot
     * @param onOurs gets the value, unless it shows that this process is fenced
     */
    protected final void read(Backoff backoff, Runnable onLost, Consumer<JsonNode> onOurs) {
        long committed = committedTotal();
        owner.kv().read(key, backoff, answer -> {
            if (answer.error() == ErrorCode.KEY_DOES_NOT_EXIST) {
                onLost.run();
            } else if (confirmOrFence(committed, answer.value())) {
                onOurs.accept(answer.value());
            }
        });
    }

    /**
     * Checks a value of the slot. If another process has written it, this one is fenced. That also holds after a
     * restore, because the value of a predecessor looks like that of a successor.
     *
     * @param committed the slot's total from before the read was sent
     * @return whether this process still owns the slot
     */
    final boolean confirmOrFence(long committed, JsonNode value) {
        boolean wentBack = checkRollback(committed, value);
        if (isOurs(value)) {
            return true;
        }
        String reason = "another process has claimed the slot " + Outbox.quote(key) + ": it holds "
                + JsonText.of(value);
        if (wentBack) {
            reason += "; the store went back, because this process had committed a total of " + committed;
        }
        owner.fence(reason);
        return false;
    }

    /**
     * Returns whether the slot holds less than this process has committed to it, and records that for the log.
     *
     * @param committed the slot's total from before the read was sent
     * @param value     a missing node if the store has lost the slot
     */
    protected final boolean checkRollback(long committed, JsonNode value) {
        long found = Math.max(0, SlotValue.totalOf(value));
        boolean wentBack = found < committed;
        if (wentBack) {
            owner.kv().onRollback(new Rollback(key, found, committed));
        }
        return wentBack;
    }
}
