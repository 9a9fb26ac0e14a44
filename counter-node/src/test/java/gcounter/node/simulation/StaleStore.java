package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.safeguard.Safeguard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * seq-kv as in Maelstrom. It keeps the last 32 states. An operation that changes nothing may be answered from any state
 * between the last one that its client saw and the newest. One that changes something runs on the newest. In addition,
 * the store records the keys of adds for some time.
 */
final class StaleStore {
    private static final int KEPT = 32;
    private static final int NEWEST = 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Gets the adds with keys when they are committed. */
    interface Listener {
        void onCounted(String client, String key, long delta);
    }

    private final int kept;
    private final Random random;
    private final LongSupplier clock;
    private final long retention;
    private final Listener listener;
    private final List<Map<String, JsonNode>> states = new ArrayList<>(List.of(Map.of()));
    private final Map<String, Integer> seen = new HashMap<>();
    private final Map<String, Known> known = new HashMap<>();
    private boolean readsGoBack;

    /** A key: its delta, the state since which it is known, and when it expires. */
    private record Known(JsonNode delta, int since, long until) {}

    /** A store without keys. */
    StaleStore(Random random) {
        this(false, random, () -> 0, 0, (client, key, delta) -> { });
    }

    /**
     * A store that records keys.
     *
     * @param listsKeys whether it has {@code read_all}. Then it is linearizable, like the daemon's stores
     * @param retention after how many nanoseconds a key expires
     */
    StaleStore(boolean listsKeys, Random random, LongSupplier clock, long retention, Listener listener) {
        this.kept = listsKeys ? NEWEST : KEPT;
        this.random = random;
        this.clock = clock;
        this.retention = retention;
        this.listener = listener;
    }

    /** Sets whether a client may see an older state than it has read before. The proof allows that. */
    void setReadsGoBack(boolean goBack) {
        readsGoBack = goBack;
    }

    /** The reply's body. */
    ObjectNode handle(String client, JsonNode body) {
        int newest = states.size() - 1;
        int oldest = Math.min(newest, Math.max(seen.getOrDefault(client, 0), newest - kept + 1));
        int index = oldest + random.nextInt(newest - oldest + 1);
        Map<String, JsonNode> state = states.get(index);
        Map<String, JsonNode> result = new HashMap<>(state);
        ObjectNode reply = apply(result, body, index);
        if (result.equals(state) && !bringsKeys(reply, body)) {
            seen.put(client, readsGoBack ? oldest : index);
        } else {
            result = new HashMap<>(states.get(newest));
            reply = apply(result, body, newest);
            states.add(result);
            seen.put(client, newest + 1);
            if (bringsKeys(reply, body)) {
                learn(client, body.get("keys"), newest + 1);
            }
        }
        return reply.put("in_reply_to", body.get("msg_id").longValue());
    }

    /** The node's total: the largest in its slots. */
    long total(String node) {
        String key = "g-counter/" + node;
        long total = 0;
        for (Map.Entry<String, JsonNode> entry : snapshot().entrySet()) {
            if (entry.getKey().equals(key) || entry.getKey().matches(Pattern.quote(key) + "/[0-9]+")) {
                total = Math.max(total, totalOf(entry.getValue()));
            }
        }
        return total;
    }

    private static long totalOf(JsonNode slot) {
        return slot.path("total").asLong(slot.path("atLeast").longValue(0));
    }

    /** Whether an extra slot of the node holds more than its main slot. The main slot has to exist. */
    boolean isAheadInAnExtraSlot(String node) {
        return total(node) > totalOf(snapshot().get("g-counter/" + node));
    }

    /** The total in the main slot; -1 if it announces extra slots. */
    long mainTotal(String node) {
        JsonNode slot = snapshot().get("g-counter/" + node);
        return slot == null ? 0 : slot.path("total").asLong(-1);
    }

    /** Whether the node has committed adds to its first extra slot. A claim alone leaves a total of 0. */
    boolean hasUsedExtraSlot(String node) {
        JsonNode slot = snapshot().get("g-counter/" + node + "/1");
        return slot != null && slot.path("total").longValue(0) > 0;
    }

    /** Loses a key, which no store should do. */
    void forget(String key) {
        Map<String, JsonNode> state = new HashMap<>(snapshot());
        state.remove(key);
        restore(state);
    }

    /** The newest state. */
    Map<String, JsonNode> snapshot() {
        return states.get(states.size() - 1);
    }

    /** Goes back to a state. The keys of adds stay known. */
    void restore(Map<String, JsonNode> state) {
        for (int i = 0; i < kept; i++) {
            states.add(state);
        }
        seen.clear();
    }

    private ObjectNode apply(Map<String, JsonNode> state, JsonNode body, int index) {
        String key = body.path("key").stringValue(null);
        JsonNode value = state.get(key);
        ObjectNode reply = JSON.createObjectNode();
        return switch (body.get("type").stringValue()) {
            case "read_all" -> {
                assertThat(kept).as("states that a store with read_all shows").isEqualTo(NEWEST);
                yield reply.put("type", "read_all_ok").set("value", JSON.valueToTree(state));
            }
            case "read" -> value == null ? error(reply, 20) : reply.put("type", "read_ok").set("value", value);
            case "write" -> {
                state.put(key, body.get("value"));
                yield reply.put("type", "write_ok");
            }
            case "cas" -> {
                if (value == null && !body.path("create_if_not_exists").booleanValue(false)) {
                    yield error(reply, 20);
                }
                if (value != null && !value.equals(body.get("from"))) {
                    yield error(reply, 22);
                }
                ObjectNode knownKeys = known(body.path("keys"), index);
                if (!knownKeys.isEmpty()) {
                    yield error(reply, 1000).set("value", knownKeys);
                }
                state.put(key, body.get("to"));
                yield reply.put("type", "cas_ok");
            }
            default -> throw new AssertionError("unknown operation " + body);
        };
    }

    @Safeguard("the store compares keys")
    private ObjectNode known(JsonNode keys, int index) {
        ObjectNode result = JSON.createObjectNode();
        keys.propertyNames().forEach(key -> {
            Known entry = known.get(key);
            if (entry != null && entry.since <= index && clock.getAsLong() < entry.until) {
                result.set(key, entry.delta);
            }
        });
        return result;
    }

    private static boolean bringsKeys(ObjectNode reply, JsonNode body) {
        return body.has("keys") && reply.get("type").stringValue().equals("cas_ok");
    }

    private void learn(String client, JsonNode keys, int index) {
        keys.properties().forEach(key -> {
            known.put(key.getKey(), new Known(key.getValue(), index, clock.getAsLong() + retention));
            listener.onCounted(client, key.getKey(), key.getValue().longValue());
        });
    }

    private static ObjectNode error(ObjectNode reply, int code) {
        return reply.put("type", "error").put("code", code).put("text", "");
    }
}
