package gcounter.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.safeguard.Safeguard;
import gcounter.node.wire.ErrorCode;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * This process as the owner of its node's slots. Every value that it writes carries its token. When it finds another
 * token in a slot that it has claimed, it has been replaced: it is <em>fenced</em>, and must acknowledge nothing more.
 */
public final class Owner {
    private final SeqKv kv;
    private final String node;
    private final String token;
    private String failure;

    public Owner(SeqKv kv, String node, RandomGenerator random) {
        @Safeguard("no two processes have one token")
        String unique = Long.toHexString(random.nextLong());
        this.kv = kv;
        this.node = node;
        this.token = unique;
    }

    public SeqKv kv() {
        return kv;
    }

    public String node() {
        return node;
    }

    public String token() {
        return token;
    }

    /** Why this process is fenced; null while it may go on. */
    public String failure() {
        return failure;
    }

    void fence(String reason) {
        failure = reason;
    }

    boolean hasWritten(JsonNode value) {
        return value.path("owner").asText().equals(token);
    }

    /** Checks a value of a claimed slot. If another process has written it, this one is fenced. */
    boolean stillOwns(String key, JsonNode value) {
        boolean owns = hasWritten(value);
        if (!owns) {
            fence("another process has claimed the slot " + key + ": it holds " + value);
        }
        return owns;
    }

    /**
     * Reads a claimed slot. The answer may be stale, but is never older than this process's last change, so it can't
     * show an owner from before the claim.
     *
     * @param onLost runs if the store has lost the slot
     * @param onOurs gets the value, unless it shows that this process is fenced
     */
    public void read(String key, Runnable onLost, Consumer<JsonNode> onOurs) {
        kv.read(key, answer -> {
            if (answer.error() == ErrorCode.KEY_DOES_NOT_EXIST) {
                onLost.run();
            } else if (stillOwns(key, answer.value())) {
                onOurs.accept(answer.value());
            }
        });
    }
}
