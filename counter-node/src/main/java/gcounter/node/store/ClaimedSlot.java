package gcounter.node.store;

import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.JsonText;
import gcounter.node.wire.Outbox;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * A slot of this process, with the token that the process writes there. If the slot shows another token after its
 * {@link Claim}, the process has been replaced, and its {@link Owner} is fenced. Flusher.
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
        return value.path("owner").asString("").equals(token);
    }

    /**
     * Reads the slot. The answer may be stale, but is never older than this process's last change, so it can't show an
     * owner from before the claim.
     *
     * @param onLost runs if the store has lost the slot
     * @param onOurs gets the value, unless it shows that this process is fenced
     */
    protected final void read(Backoff backoff, Runnable onLost, Consumer<JsonNode> onOurs) {
        owner.kv().read(key, backoff, answer -> {
            if (answer.error() == ErrorCode.KEY_DOES_NOT_EXIST) {
                onLost.run();
            } else if (confirmOrFence(answer.value())) {
                onOurs.accept(answer.value());
            }
        });
    }

    /** Returns whether a value of the slot is this process's own. If it is not, the process is fenced. */
    final boolean confirmOrFence(JsonNode value) {
        if (isOurs(value)) {
            return true;
        }
        owner.fence("another process has claimed the slot " + Outbox.quote(key) + ": it holds " + JsonText.of(value));
        return false;
    }
}
