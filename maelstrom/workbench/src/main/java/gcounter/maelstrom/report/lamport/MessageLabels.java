package gcounter.maelstrom.report.lamport;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Set;

/** Shortens a message's body to a label for its arrow, or for a line of text. Stateless. */
public final class MessageLabels {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LONGEST = 30;
    private static final int LONGEST_IN_TEXT = 60;
    private static final int LONGEST_VALUE = 20;
    private static final String[] FIELDS = {"key", "delta", "value", "code"};
    private static final Set<String> ROUTINE = Set.of("type", "msg_id", "in_reply_to", "node_id", "node_ids");

    private MessageLabels() {
    }

    /** The label of an arrow. */
    static String of(String body) {
        return shorten(label(body, "→"), LONGEST);
    }

    /** A longer label, for a line of text. */
    public static String inText(String body) {
        return shorten(label(body, " → "), LONGEST_IN_TEXT);
    }

    /** The type, followed by the most informative fields. */
    private static String label(String body, String arrow) {
        JsonNode message;
        try {
            message = JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return body;
        }
        StringBuilder label = new StringBuilder(message.path("type").asText("?"));
        int typeLength = label.length();
        for (String field : FIELDS) {
            append(label, message.path(field));
        }
        if (message.has("from") && message.has("to")) {
            append(label, changed(message.path("from"), message.path("to")));
            label.append(arrow).append(value(changed(message.path("to"), message.path("from"))));
        }
        if (label.length() == typeLength) { // a format of the node's own
            for (var field : message.properties()) {
                if (!ROUTINE.contains(field.getKey())) {
                    append(label, field.getValue());
                }
            }
        }
        return label.toString();
    }

    /** Reduces an object to the first field in which it differs from the other. */
    private static JsonNode changed(JsonNode value, JsonNode other) {
        if (value.isObject()) {
            for (var field : value.properties()) {
                if (!field.getValue().equals(other.path(field.getKey()))) {
                    return field.getValue();
                }
            }
        }
        return value;
    }

    private static void append(StringBuilder label, JsonNode value) {
        if (!value.isMissingNode()) {
            label.append(' ').append(value(value));
        }
    }

    /** A JSON value in a few characters. */
    public static String value(JsonNode value) {
        return shorten(value.isTextual() ? value.asText() : value.toString(), LONGEST_VALUE);
    }

    /** Replaces control characters too, because neither a terminal nor SVG shows them as text. */
    private static String shorten(String text, int longest) {
        String printable = text.replaceAll("[\\p{Cc}\\p{Cs}]", "?");
        if (printable.codePointCount(0, printable.length()) <= longest) {
            return printable;
        }
        return printable.substring(0, printable.offsetByCodePoints(0, longest - 1)) + "…";
    }
}
