package gcounter.maelstrom.store.edn;

import static gcounter.services.kv.ClojureText.quoted;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Writes a JSON tree as EDN, in Clojure's layout. A collection stays on one line if it fits, and otherwise has one
 * element per line. Field names become keywords.
 */
public final class EdnWriter {
    /** Clojure's own right margin. */
    private static final int COLUMNS = 72;
    private static final String VALIDITY = "valid?";

    private EdnWriter() {
    }

    /** The whole tree, with a line feed at its end. */
    public static String write(JsonNode tree) {
        return text(tree, "", 0, false) + "\n";
    }

    /**
     * @param name   the name of the value's field, or an empty string
     * @param column where it begins
     * @param nested whether it is in a list
     */
    private static String text(JsonNode value, String name, int column, boolean nested) {
        if (value.isObject()) {
            List<String> fields = new ArrayList<>();
            value.properties().forEach(field -> {
                String key = keyword(field.getKey());
                fields.add(key + " " + text(field.getValue(), field.getKey(), column + key.length() + 2, false));
            });
            return collection("{", fields, ",", "}", column);
        } else if (value.isArray()) {
            List<String> elements = new ArrayList<>();
            value.forEach(element -> elements.add(text(element, "", column + 1, true)));
            // A list of pairs is ([1 2] [3 4]) in Maelstrom's results.
            return collection(nested ? "[" : "(", elements, "", nested ? "]" : ")", column);
        } else if (value.isString()) {
            return name.equals(VALIDITY) ? keyword(value.stringValue()) : quoted(value.stringValue());
        }
        // Many readers can't parse ##NaN and ##Inf.
        return value.isNull() || value.isNumber() && !Double.isFinite(value.doubleValue()) ? "nil" : value.asString();
    }

    private static String collection(String open, List<String> elements, String separator, String close, int column) {
        String line = open + String.join(separator + " ", elements) + close;
        return line.length() + column <= COLUMNS && line.indexOf('\n') < 0 ? line
                : open + String.join(separator + "\n" + " ".repeat(column + 1), elements) + close;
    }

    /** A keyword, or a string if the name has characters that a keyword can't have. */
    private static String keyword(String name) {
        return name.matches("[\\p{L}\\d.*+!_?$%&=<>'-]+") ? ":" + name : quoted(name);
    }
}
