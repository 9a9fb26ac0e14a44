package gcounter.daemon.server;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A line that Jackson has parsed up to the end of its first value.
 *
 * @param value the first value; missing if the line is blank
 * @param rest  the text after it, such as a carriage return or a comma
 */
record ParsedLine(JsonNode value, String rest) {
    private static final ObjectMapper JSON = ClientJson.mapper();
    private static final Pattern BODY = Pattern.compile("\"body\"\\s*:\\s*\\{");

    /** @throws IOException if the line does not begin with JSON, or as {@link ClientJson#read} does */
    static ParsedLine of(byte[] bytes, int offset, int length) throws IOException {
        try (JsonParser parser = JSON.createParser(bytes, offset, length)) {
            JsonNode value = ClientJson.read(JSON, parser);
            // A parser without a cache of names counts characters. Its count fits this text unless it has read UTF-16.
            String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
            long end = Math.min(parser.currentLocation().getCharOffset(), text.length());
            return new ParsedLine(value, text.substring((int) end));
        }
    }

    /** Whether one message follows another. It looks for their bodies, because any text may stand between the two. */
    boolean hasSecondMessage() {
        return value.has("body") && BODY.matcher(rest).find();
    }
}
