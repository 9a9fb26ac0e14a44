package gcounter.node.wire;

import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/**
 * Writes a tree as JSON. {@code JsonNode.toString} does the same, but first loads a whole {@code ObjectMapper}, and
 * throws beyond 500 levels.
 */
public final class JsonText {
    private JsonText() {}

    public static String of(JsonNode value) {
        if (value.isObject()) {
            return object(value);
        }
        if (value.isArray()) {
            return array(value);
        }
        if (value.isNull()) {
            return "null";
        }
        return value.isString() ? Outbox.quote(value.stringValue()) : value.asString();
    }

    private static String object(JsonNode object) {
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (Map.Entry<String, JsonNode> member : object.properties()) {
            members.add(Outbox.quote(member.getKey()) + ':' + of(member.getValue()));
        }
        return members.toString();
    }

    private static String array(JsonNode array) {
        StringJoiner elements = new StringJoiner(",", "[", "]");
        for (JsonNode element : array) {
            elements.add(of(element));
        }
        return elements.toString();
    }
}
