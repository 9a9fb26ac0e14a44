package gcounter.maelstrom.web;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.QueryStringEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fields of a query string or a form. A field may have several values. Immutable. */
record Query(Map<String, List<String>> fields) {
    /**
     * @param text a query string or the body of a form; may be null
     * @throws IllegalArgumentException if it can't be decoded
     */
    static Query of(String text) {
        return new Query(new QueryStringDecoder(text == null ? "" : text, false).parameters());
    }

    List<String> all(String name) {
        return fields.getOrDefault(name, List.of());
    }

    /** The first value of a field, or an empty string. */
    String get(String name) {
        List<String> values = all(name);
        return values.isEmpty() ? "" : values.getFirst();
    }

    /** A copy with one field replaced. */
    Query with(String name, String value) {
        Map<String, List<String>> changed = new LinkedHashMap<>(fields);
        changed.put(name, List.of(value));
        return new Query(changed);
    }

    /** Encodes the non-empty fields as a query string. */
    String text() {
        QueryStringEncoder encoder = new QueryStringEncoder("");
        fields.forEach((name, values) -> values.stream().filter(value -> !value.isEmpty())
                .forEach(value -> encoder.addParam(name, value)));
        return encoder.toString().replaceFirst("^\\?", "");
    }
}
