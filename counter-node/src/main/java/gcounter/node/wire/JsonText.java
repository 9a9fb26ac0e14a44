package gcounter.node.wire;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.StringJoiner;

/** Writes a tree as JSON. {@code JsonNode.toString} does the same, but first loads a whole {@code ObjectMapper}. */
public final class JsonText {
    private JsonText() {}

    public static String of(JsonNode value) {
        if (value.isObject()) {
            return object(value);
        }
        if (value.isArray()) {
            return array(value);
        }
        return value.isTextual() ? Outbox.quote(value.textValue()) : value.asText();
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
