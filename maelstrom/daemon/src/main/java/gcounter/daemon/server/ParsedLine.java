package gcounter.daemon.server;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * A line that Jackson has parsed up to the end of its first value.
 *
 * @param value the first value; missing if the line is blank
 * @param rest  the text after it, such as a carriage return or a comma
 */
record ParsedLine(JsonNode value, String rest) {
    private static final Pattern BODY = Pattern.compile("\"body\"\\s*:\\s*\\{");

    /** @throws JacksonException if the line does not begin with JSON, or as {@link ClientJson#read} does */
    static ParsedLine of(byte[] bytes, int offset, int length) {
        try (JsonParser parser = ClientJson.READER.createParser(bytes, offset, length)) {
            JsonNode value = ClientJson.read(ClientJson.READER, parser);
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
