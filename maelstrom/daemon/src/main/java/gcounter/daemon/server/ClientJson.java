package gcounter.daemon.server;

import gcounter.node.wire.JsonText;
import gcounter.services.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Parses and quotes the JSON of clients within limits, so that it can't take much memory. Stateless. */
public final class ClientJson {
    /** More than a line of the default length can have. As a tree, each token takes up to 100 bytes. */
    private static final int MAX_TOKENS = 100_000;
    private static final int EXCERPT = 120;
    /** Caches no field names, because clients could fill the cache with long ones. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(Json.LIMITS.rebuild().maxTokenCount(MAX_TOKENS).build())
            .build();

    /** Reads one value, and ignores what follows it. Fractions keep all their digits. */
    public static final ObjectReader READER = new JsonMapper(FACTORY).reader()
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private ClientJson() {
    }

    /**
     * Parses bytes with the {@link #READER}, or with a stricter one.
     *
     * @throws StreamConstraintsException if they exceed a limit, as a number does whose exponent overflows an int
     * @throws JacksonException           if they are not JSON
     */
    public static JsonNode read(ObjectReader reader, byte[] bytes, int offset, int length) {
        try (JsonParser parser = reader.createParser(bytes, offset, length)) {
            return read(reader, parser);
        }
    }

    /** Parses the next value in the same way. It is missing if the input has ended. */
    static JsonNode read(ObjectReader reader, JsonParser parser) {
        try {
            return Objects.requireNonNullElse(reader.readTree(parser), reader.missingNode());
        } catch (StreamReadException e) {
            if (e.getCause() instanceof NumberFormatException) {
                throw new StreamConstraintsException("a number's exponent is beyond about 2 billion, up or down");
            }
            throw e;
        }
    }

    /** Whether a delta is a whole number from 0 to the largest long, such as 3 or 3.0. */
    public static boolean isCount(JsonNode delta) {
        return delta.longValue(-1) >= 0;
    }

    /** The names of an object's fields that are not among the known ones. */
    public static List<String> otherFields(JsonNode object, Set<String> known) {
        List<String> others = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (!known.contains(field.getKey())) {
                others.add(field.getKey());
            }
        }
        return others;
    }

    /** Names the limit that was exceeded, in a clause. */
    public static String exceeded(StreamConstraintsException e) {
        return "the JSON exceeds a limit: " + e.getOriginalMessage().replaceFirst(", from .*", ")");
    }

    /** The beginning of a client's value, for an error message. */
    public static String excerpt(Object value) {
        String text = value instanceof JsonNode json ? JsonText.of(json) : String.valueOf(value);
        return text.length() <= EXCERPT ? text : text.substring(0, EXCERPT) + "...";
    }
}
