package gcounter.services.kv;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Iterables;
import gcounter.services.message.Staleness;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code seq-kv}: a sequentially consistent store that returns stale values. An operation is first tried on a random
 * state between its client's last state and the newest. If it changes nothing there, the client gets that reply and
 * moves to that state. Otherwise it runs on the newest state and creates the next one. Idempotency keys exist only in
 * the newest state.
 *
 * <p>Two quirks of Maelstrom are kept. A write of the value that an old state already has changes nothing there, so it
 * may never reach the newest state. And states are looked up in a ring, so a client that is more than a ring behind can
 * see values go backwards. Such an answer is marked as a {@linkplain Staleness#isRewind rewind}.
 *
 * <p>With only one state the store is linearizable, so this class is {@code lin-kv} too.
 */
final class Sequential implements Service {
    /** How many states Maelstrom's {@code seq-kv} keeps. */
    static final int STATES = 32;

    private final int kept;
    /** The newest state. */
    private final Map<JsonNode, JsonNode> values = new HashMap<>();
    /** An undo log back to the oldest kept state, with the latest change first. */
    private final Deque<Change> changes = new ArrayDeque<>();
    private final Map<String, Long> seen = new HashMap<>();
    /** The latest state that the ring has really given each client. It is ahead of {@link #seen} after a wrap. */
    private final Map<String, Long> furthest = new HashMap<>();
    /** The idempotency keys of the applied adds, with their deltas. */
    private final Cache<String, Long> keys;
    private final RandomGenerator random;
    private long newest;
    private Staleness staleness;

    /**
     * @param kept      how many states an operation may be tried on, the newest included
     * @param retention how long idempotency keys are kept
     */
    Sequential(int kept, Duration retention, Ticker ticker, RandomGenerator random) {
        this.kept = kept;
        this.keys = CacheBuilder.newBuilder().expireAfterWrite(retention).ticker(ticker).build();
        this.random = random;
    }

    @Override
    public ObjectNode handle(String client, ObjectNode body) throws ServiceException {
        staleness = null;
        KeyValueRequest request = KeyValueRequest.of(body);
        if (request.kind() == KeyValueRequest.Kind.READ && !request.keys().isEmpty()) {
            ObjectNode known = knownKeys(request);
            if (!known.isEmpty()) {
                return request.keysKnown(known);
            }
        }
        long last = seen.getOrDefault(client, 0L);
        long picked = last + random.nextLong(newest - last + 1);
        long state = newest - (newest - picked) % (changes.size() + 1);
        JsonNode old = valueIn(state, request.key());
        JsonNode current = values.get(request.key());
        KeyValueRequest.Effect effect = request.on(old);
        if (effect.written() == null || effect.written().equals(old) && request.keys().isEmpty()) {
            seen.put(client, picked);
            long reached = furthest.merge(client, state, Math::max);
            if (!Objects.equals(old, current)) {
                staleness = mark(request, old, valueIn(reached, request.key()));
            }
            return effect.answer();
        }
        effect = unlessKnown(request, request.on(current));
        if (effect.written() != null) {
            values.put(request.key(), effect.written());
        }
        changes.addFirst(new Change(request.key(), current));
        if (changes.size() == kept) {
            changes.removeLast();
        }
        seen.put(client, ++newest);
        return effect.answer();
    }

    /** @param reached the key's value in the latest state that the client has been answered from */
    private Staleness mark(KeyValueRequest request, JsonNode old, JsonNode reached) {
        boolean showsValue = request.kind() != KeyValueRequest.Kind.WRITE;
        boolean isRewind = showsValue && !Objects.equals(old, reached);
        return new Staleness(request.key(), Objects.requireNonNullElse(old, MissingNode.getInstance()),
                values.get(request.key()), isRewind ? reached : null);
    }

    @Override
    public Staleness staleness() {
        return staleness;
    }

    /** The key's value in one of the kept states, or null if it had none. */
    private JsonNode valueIn(long state, JsonNode key) {
        JsonNode value = values.get(key);
        for (Change change : Iterables.limit(changes, (int) (newest - state))) {
            value = change.key.equals(key) ? change.before : value;
        }
        return value;
    }

    /** The request's idempotency keys that were used before, with their deltas. */
    private ObjectNode knownKeys(KeyValueRequest request) {
        ObjectNode known = JsonNodeFactory.instance.objectNode();
        keys.getAllPresent(request.keys().keySet()).forEach(known::put);
        return known;
    }

    /** Rejects a write if one of its idempotency keys was used before. Otherwise stores the keys. */
    private KeyValueRequest.Effect unlessKnown(KeyValueRequest request, KeyValueRequest.Effect effect) {
        if (effect.written() == null) {
            return effect;
        }
        ObjectNode known = knownKeys(request);
        if (!known.isEmpty()) {
            return new KeyValueRequest.Effect(request.keysKnown(known), null);
        }
        keys.putAll(request.keys());
        return effect;
    }

    /** A changed key and its previous value, or null if it had none. */
    private record Change(JsonNode key, JsonNode before) {
    }
}
