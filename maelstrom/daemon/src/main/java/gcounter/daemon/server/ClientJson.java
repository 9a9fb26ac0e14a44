package gcounter.daemon.server;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Parses and quotes the JSON of clients within limits, so that it can't take much memory. Stateless. */
public final class ClientJson {
    /** More than a line of the default length can have. As a tree, each token takes up to 100 bytes. */
    private static final int MAX_TOKENS = 100_000;
    private static final int EXCERPT = 120;

    private ClientJson() {
    }

    /** A mapper that caches no field names, because clients could fill the cache with long ones. */
    public static ObjectMapper mapper() {
        return new ObjectMapper(JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build()).build())
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    }

    /**
     * Parses bytes with a {@link #mapper}.
     *
     * @throws StreamConstraintsException if they exceed a limit, as a number does whose exponent overflows an int
     */
    public static JsonNode read(ObjectMapper mapper, byte[] bytes, int offset, int length) throws IOException {
        try (JsonParser parser = mapper.createParser(bytes, offset, length)) {
            return read(mapper, parser);
        }
    }

    /** Parses the next value in the same way. It is missing if the input has ended. */
    static JsonNode read(ObjectMapper mapper, JsonParser parser) throws IOException {
        try {
            return Objects.requireNonNullElse(mapper.readTree(parser), mapper.missingNode());
        } catch (NumberFormatException e) {
            throw new StreamConstraintsException("a number's exponent is beyond about 2 billion, up or down");
        }
    }

    /** Whether a delta is a whole number from 0 to the largest long, such as 3 or 3.0. */
    public static boolean isCount(JsonNode delta) {
        try {
            return delta.isNumber() && delta.decimalValue().longValueExact() >= 0;
        } catch (ArithmeticException e) {
            return false;
        }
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
        String text = String.valueOf(value);
        return text.length() <= EXCERPT ? text : text.substring(0, EXCERPT) + "...";
    }
}
