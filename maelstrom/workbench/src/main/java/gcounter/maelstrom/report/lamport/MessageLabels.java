package gcounter.maelstrom.report.lamport;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import gcounter.node.wire.JsonText;
import gcounter.services.json.Json;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.node.MissingNode;

/** Shortens a message's body to a label for its arrow, or for a line of text. Stateless. */
public final class MessageLabels {
    private static final ObjectWriter SORTED = Json.MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);
    private static final int LONGEST = 30;
    private static final int LONGEST_IN_TEXT = 60;
    private static final int LONGEST_VALUE = 20;
    /** At most so many characters of a long value precede its difference from another. */
    private static final int BEFORE_DIFFERENCE = 12;
    private static final Pattern FIELD_NAME = Pattern.compile("\"[^\"]*+\":");
    private static final CharMatcher SEPARATOR = CharMatcher.anyOf("{[,");
    /** A string that would vanish, in whole or in part, or pass for another JSON value. */
    private static final Pattern NEEDS_QUOTES = Pattern.compile(
            "(?s)|[\\s\\p{Z}\\p{Cf}\"\\[{].*|.*[\\s\\p{Z}\\p{Cf}]|true|false|null|-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final String[] FIELDS = {"key", "delta", "value", "code"};
    private static final Set<String> ROUTINE = Set.of("type", "msg_id", "in_reply_to", "node_id", "node_ids");

    private MessageLabels() {
    }

    /** The label of an arrow. */
    static String of(String body) {
        return shorten(label(body, "→", MissingNode.getInstance()), LONGEST);
    }

    /**
     * A longer label, for a line of text.
     *
     * @param other the value that the message's own is contrasted with, such as the newer one for a stale answer; may
     *     be missing
     */
    public static String inText(String body, JsonNode other) {
        return shorten(label(body, " → ", other), LONGEST_IN_TEXT);
    }

    /** The type, followed by the most informative fields. */
    private static String label(String body, String arrow, JsonNode other) {
        JsonNode message;
        try {
            message = Json.MAPPER.readTree(body);
        } catch (JacksonException _) {
            return body;
        }
        StringBuilder label = new StringBuilder(message.path("type").asString("?"));
        int typeLength = label.length();
        for (String field : FIELDS) {
            if (message.has(field)) {
                JsonNode own = message.get(field);
                label.append(' ').append(field.equals("value") ? value(own, other) : value(own));
            }
        }
        if (message.has("from") && message.has("to")) {
            JsonNode from = changed(message.path("from"), message.path("to"));
            JsonNode to = changed(message.path("to"), message.path("from"));
            label.append(' ').append(value(from, to)).append(arrow).append(value(to, from));
        }
        if (label.length() == typeLength) { // a format of the node's own
            for (var field : message.properties()) {
                if (!ROUTINE.contains(field.getKey())) {
                    label.append(' ').append(value(field.getValue()));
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

    /** A JSON value in a few characters. */
    public static String value(JsonNode value) {
        return shorten(text(value), LONGEST_VALUE);
    }

    /**
     * A JSON value in a few characters, which show where it first differs from another. For example,
     * <code>{"counts":{"n0":32,"n1":7}}</code> may become <code>…"n1":7}}</code>.
     */
    public static String value(JsonNode value, JsonNode other) {
        if (other.isMissingNode() || value.equals(other)) {
            return value(value);
        }
        // Hash maps may order their fields differently. Any other order is the node's choice, and stays.
        boolean haveOneOrder = fieldNames(value).equals(fieldNames(other));
        String own = haveOneOrder ? text(value) : sortedText(value);
        String theirs = haveOneOrder ? text(other) : sortedText(other);
        String common = Strings.commonPrefix(own, theirs);
        boolean bothFit = Math.max(own.length(), theirs.length()) <= LONGEST_VALUE;
        if (bothFit || common.length() <= BEFORE_DIFFERENCE) {
            return shorten(own, LONGEST_VALUE);
        }
        int start = Math.max(SEPARATOR.lastIndexIn(common) + 1, common.length() - BEFORE_DIFFERENCE);
        return shorten("…" + own.substring(start), LONGEST_VALUE);
    }

    /** JSON, but a string has no escapes, and an ordinary one has no quotes. */
    private static String text(JsonNode value) {
        if (!value.isString()) {
            return JsonText.of(value);
        }
        String text = value.stringValue();
        return NEEDS_QUOTES.matcher(text).matches() ? '"' + text + '"' : text;
    }

    private static List<String> fieldNames(JsonNode value) {
        return FIELD_NAME.matcher(JsonText.of(value)).results().map(MatchResult::group).toList();
    }

    private static String sortedText(JsonNode value) {
        return value.isContainer() ? SORTED.writeValueAsString(value) : text(value);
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
