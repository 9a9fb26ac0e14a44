package gcounter.services.kv;

import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Prints JSON values as Clojure does, because nodes read values from the texts of Maelstrom's errors. Stateless. */
public final class ClojureText {
    private static final Escaper STRING = Escapers.builder().addEscape('"', "\\\"").addEscape('\\', "\\\\")
            .addEscape('\n', "\\n").addEscape('\t', "\\t").addEscape('\r', "\\r").addEscape('\b', "\\b")
            .addEscape('\f', "\\f").build();

    private ClojureText() {
    }

    /** As {@code pr-str}: {@code {"a":[1,null],"b":2}} becomes {@code {"a" [1 nil], "b" 2}}. */
    static String readable(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> "nil";
            case STRING -> quoted(value.stringValue());
            case ARRAY -> value.valueStream().map(ClojureText::readable).collect(Collectors.joining(" ", "[", "]"));
            case OBJECT -> value.propertyStream()
                    .map(field -> quoted(field.getKey()) + " " + readable(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
            default -> switch (value.asString()) {
                case "Infinity" -> "##Inf";
                case "-Infinity" -> "##-Inf";
                default -> value.asString();
            };
        };
    }

    /** As {@code str}: the same, but a string has no quotes, and null is empty. */
    static String plain(JsonNode value) {
        return value.isContainer() ? readable(value) : value.asString("");
    }

    /** As {@code pr-str} prints a string, which is also its form in EDN. */
    public static String quoted(String text) {
        return '"' + STRING.escape(text) + '"';
    }
}
