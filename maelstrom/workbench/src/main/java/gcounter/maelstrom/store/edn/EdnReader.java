package gcounter.maelstrom.store.edn;

import gcounter.node.wire.JsonText;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses EDN into a JSON tree. Keywords and symbols become strings without the colon, ratios become decimals, sets
 * become arrays, and tags are dropped. The library edn-java rejects ratios and {@code ##NaN}, which Clojure prints.
 */
public final class EdnReader {
    /** White space, commas, comments and tags, which are all skipped. */
    private static final Pattern BLANK = Pattern.compile("[\\s,]+|;[^\\n]*|#[\\p{L}][^\\s,{(\\[\"]*");
    private static final Pattern ATOM = Pattern.compile("(?:##|\\\\.)?[^\\s,;\"(){}\\[\\]]*");
    private static final Pattern NUMBER = Pattern.compile("([+-]?\\d+(?:\\.\\d*)?(?:[eE][+-]?\\d+)?)(?:/(\\d+))?[NM]?");
    private static final int DEEPEST = 200;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final String text;
    private int position;

    private EdnReader(String text) {
        this.text = text;
    }

    /**
     * The first value of a text.
     *
     * @throws IllegalArgumentException if the value is missing or incomplete; the message names the line
     */
    public static JsonNode read(String text) {
        return new EdnReader(text).value(0);
    }

    private JsonNode value(int depth) {
        skipBlank();
        if (depth > DEEPEST || position == text.length()) {
            throw wrong();
        } else if (text.startsWith("#{", position)) {
            position++;
            return array('}', depth);
        }
        return switch (text.charAt(position)) {
            case '{' -> map(depth);
            case '(' -> array(')', depth);
            case '[' -> array(']', depth);
            case '"' -> string();
            default -> atom();
        };
    }

    private JsonNode map(int depth) {
        ObjectNode map = NODES.objectNode();
        position++;
        while (!ends('}')) {
            JsonNode key = value(depth + 1);
            map.set(key.isString() ? key.stringValue() : JsonText.of(key), value(depth + 1));
        }
        return map;
    }

    private JsonNode array(char close, int depth) {
        ArrayNode array = NODES.arrayNode();
        position++;
        while (!ends(close)) {
            array.add(value(depth + 1));
        }
        return array;
    }

    private boolean ends(char close) {
        skipBlank();
        boolean ends = position < text.length() && text.charAt(position) == close;
        position += ends ? 1 : 0;
        return ends;
    }

    private JsonNode string() {
        int begin = position + 1;
        position = begin;
        while (position < text.length() && text.charAt(position) != '"') {
            position += text.charAt(position) == '\\' ? 2 : 1;
        }
        if (position >= text.length()) {
            position = begin;
            throw wrong();
        }
        return NODES.stringNode(text.substring(begin, position++).translateEscapes());
    }

    private JsonNode atom() {
        Matcher found = ATOM.matcher(text).region(position, text.length());
        if (!found.lookingAt() || found.end() == position) {
            throw wrong();
        }
        position = found.end();
        return atom(found.group());
    }

    private static JsonNode atom(String atom) {
        Matcher number = NUMBER.matcher(atom);
        if (number.matches()) {
            String divisor = number.group(2);
            return divisor != null ? NODES.numberNode(Double.parseDouble(number.group(1)) / Double.parseDouble(divisor))
                    : number.group(1).matches("[+-]?\\d{1,18}") ? NODES.numberNode(Long.parseLong(number.group(1)))
                    : NODES.numberNode(new BigDecimal(number.group(1)));
        }
        return switch (atom) {
            case "nil" -> NODES.nullNode();
            case "true", "false" -> NODES.booleanNode(atom.equals("true"));
            case "##NaN" -> NODES.numberNode(Double.NaN);
            case "##Inf" -> NODES.numberNode(Double.POSITIVE_INFINITY);
            case "##-Inf" -> NODES.numberNode(Double.NEGATIVE_INFINITY);
            default -> NODES.stringNode(atom.startsWith(":") ? atom.substring(1) : atom);
        };
    }

    private void skipBlank() {
        // One at a time, because a repeated group takes a frame of the stack for each repetition.
        Matcher blank = BLANK.matcher(text);
        while (blank.region(position, text.length()).lookingAt()) {
            position = blank.end();
        }
    }

    private IllegalArgumentException wrong() {
        return new IllegalArgumentException("ends early or is not EDN, as its line "
                + (1 + text.substring(0, position).chars().filter(c -> c == '\n').count()) + " shows");
    }
}
