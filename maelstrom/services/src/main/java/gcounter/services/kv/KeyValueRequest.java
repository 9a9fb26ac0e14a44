package gcounter.services.kv;

import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.JsonText;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A read, write or CAS of one key in a key-value store. Keys and values are compared as JSON values, so the order of
 * fields does not matter. The texts of errors are Maelstrom's, because nodes read them. Immutable.
 *
 * <p>Beyond Maelstrom's protocol, a {@code cas} or {@code read} may have the field {@code "keys": {key: delta, ...}}.
 * If the store knows some of these keys, it replies with error 1000. The {@code value} of that error has the known keys
 * with their stored deltas.
 *
 * @param keys the idempotency keys of the adds in a CAS, with their deltas; usually empty. The CAS succeeds only if all
 *             of them are new, and then stores them. A read with keys makes the same test, and stores nothing
 */
public record KeyValueRequest(Kind kind, JsonNode key, JsonNode from, JsonNode to, boolean create,
        Map<String, Long> keys) {
    /** The types of request. */
    public enum Kind { READ, WRITE, CAS }

    /** The reply to a request, and the value that it writes, or null if it writes nothing. */
    record Effect(ObjectNode answer, JsonNode written) {
    }

    /** Reads a request's body. */
    public static KeyValueRequest of(ObjectNode body) throws ServiceException {
        String type = body.path("type").asString("null");
        return switch (type) {
            case "read" ->
                new KeyValueRequest(Kind.READ, field(body, "key"), null, null, false, keys(body.path("keys")));
            case "write" ->
                new KeyValueRequest(Kind.WRITE, field(body, "key"), null, field(body, "value"), false, Map.of());
            case "cas" -> new KeyValueRequest(Kind.CAS, field(body, "key"), field(body, "from"), field(body, "to"),
                    truthy(body.path("create_if_not_exists")), keys(body.path("keys")));
            default -> throw new ServiceException(ErrorCode.NOT_SUPPORTED,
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
        return mismatch(current, ClojureText.readable(from));
    }

    static ObjectNode mismatch(JsonNode current, String expected) {
        return Answers.error(ErrorCode.PRECONDITION_FAILED,
                "current value " + ClojureText.readable(current) + " is not " + expected);
    }

    /**
     * The reply to a request that failed only because some of its idempotency keys were used before.
     *
     * @param known these keys, with the deltas that they were used with
     */
    public ObjectNode keysKnown(ObjectNode known) {
        String text = "of the keys, these are known: " + JsonText.of(known);
        return Answers.error(ErrorCode.KEYS_KNOWN, text).set("value", known);
    }

    /** The reply for a missing key. */
    public static ObjectNode missing() {
        return Answers.error(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist");
    }

    /** A missing field is null, as in Maelstrom. Go's {@code omitempty} leaves out a 0, for example. */
    private static JsonNode field(ObjectNode body, String name) {
        return Objects.requireNonNullElse(body.get(name), NullNode.getInstance());
    }

    private static Map<String, Long> keys(JsonNode keys) throws ServiceException {
        if (keys.isMissingNode()) {
            return Map.of();
        }
        if (!keys.isObject()) {
            throw new ServiceException(ErrorCode.MALFORMED_REQUEST, "keys must be an object, not " + JsonText.of(keys));
        }
        Map<String, Long> deltas = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : keys.properties()) {
            JsonNode delta = entry.getValue();
            if (!delta.isIntegralNumber() || !delta.canConvertToLong()) {
                throw new ServiceException(ErrorCode.MALFORMED_REQUEST,
                        "the key \"" + entry.getKey() + "\" needs a whole number, not " + JsonText.of(delta));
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
