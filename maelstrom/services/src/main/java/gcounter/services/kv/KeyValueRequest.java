package gcounter.services.kv;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;

/**
 * A read, write or CAS of one key in a key-value store. Keys and values are compared as JSON values, so the order of
 * fields does not matter. Immutable.
 *
 * @param keys the idempotency keys of the adds in a CAS, with their deltas; usually empty. The CAS succeeds only if all
 *             of them are new, and then stores them. A read with keys makes the same test, and stores nothing
 */
public record KeyValueRequest(Kind kind, JsonNode key, JsonNode from, JsonNode to, boolean create,
        Map<String, Long> keys) {
    static final int NO_SUCH_KEY = 20;
    static final int PRECONDITION_FAILED = 22;
    static final int KEYS_KNOWN = 1000;

    /** The types of request. */
    public enum Kind { READ, WRITE, CAS }

    /** The reply to a request, and the value that it writes, or null if it writes nothing. */
    record Effect(ObjectNode answer, JsonNode written) {
    }

    /** Reads a request's body. */
    public static KeyValueRequest of(ObjectNode body) throws ServiceException {
        String type = body.path("type").asText();
        return switch (type) {
            case "read" ->
                new KeyValueRequest(Kind.READ, need(body, "key"), null, null, false, keys(body.path("keys")));
            case "write" ->
                new KeyValueRequest(Kind.WRITE, need(body, "key"), null, need(body, "value"), false, Map.of());
            case "cas" -> new KeyValueRequest(Kind.CAS, need(body, "key"), from(body), need(body, "to"),
                    truthy(body.path("create_if_not_exists")), keys(body.path("keys")));
            default -> throw new ServiceException(ServiceException.NOT_SUPPORTED,
                    "a key-value store understands read, write and cas, but not '" + type + "'");
        };
    }

    /** Applies the request to the key's current value, which is null for a missing key. */
    Effect on(JsonNode current) {
        return switch (kind) {
            case READ -> new Effect(current == null ? missing() : found(current), null);
            case WRITE -> new Effect(Answers.of("write_ok"), to);
            case CAS -> cas(current);
        };
    }

    /** The reply to a read of an existing key. */
    public static ObjectNode found(JsonNode current) {
        return Answers.of("read_ok").set("value", current);
    }

    private Effect cas(JsonNode current) {
        if (current == null) {
            return create ? new Effect(Answers.of("cas_ok"), to) : new Effect(missing(), null);
        }
        if (current.equals(from)) {
            return new Effect(Answers.of("cas_ok"), to);
        }
        return new Effect(mismatch(current), null);
    }

    /** The reply to a CAS that found another value. */
    public ObjectNode mismatch(JsonNode current) {
        return Answers.error(PRECONDITION_FAILED, "expected " + from + ", found " + current);
    }

    /**
     * The reply to a request that failed only because some of its idempotency keys were used before.
     *
     * @param known these keys, with the deltas that they were used with
     */
    public ObjectNode keysKnown(ObjectNode known) {
        return Answers.error(KEYS_KNOWN, "of the keys, these are known: " + known).set("value", known);
    }

    /** The reply for a missing key. */
    public ObjectNode missing() {
        return Answers.error(NO_SUCH_KEY, "no key " + key + " here");
    }

    private static JsonNode need(ObjectNode body, String field) throws ServiceException {
        JsonNode value = body.get(field);
        if (value == null) {
            throw new ServiceException(ServiceException.MALFORMED,
                    "a " + body.path("type").asText() + " needs a " + field);
        }
        return value;
    }

    /** A missing {@code from} is read as null, because nodes leave it out when they expect to create the key. */
    private static JsonNode from(ObjectNode body) {
        JsonNode from = body.get("from");
        return from == null ? NullNode.getInstance() : from;
    }

    private static Map<String, Long> keys(JsonNode keys) throws ServiceException {
        if (keys.isMissingNode()) {
            return Map.of();
        }
        if (!keys.isObject()) {
            throw new ServiceException(ServiceException.MALFORMED, "keys must be an object, not " + keys);
        }
        Map<String, Long> deltas = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : keys.properties()) {
            JsonNode delta = entry.getValue();
            if (!delta.isIntegralNumber() || !delta.canConvertToLong()) {
                throw new ServiceException(ServiceException.MALFORMED,
                        "the key \"" + entry.getKey() + "\" needs a whole number, not " + delta);
            }
            deltas.put(entry.getKey(), delta.longValue());
        }
        return Map.copyOf(deltas);
    }

    /** Everything but null and false is true, as in Maelstrom. */
    private static boolean truthy(JsonNode value) {
        return !value.isMissingNode() && !value.isNull()
                && !value.equals(JsonNodeFactory.instance.booleanNode(false));
    }
}
