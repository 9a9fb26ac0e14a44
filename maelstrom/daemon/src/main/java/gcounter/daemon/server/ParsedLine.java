package gcounter.daemon.server;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/**
 * A line of UTF-8 that Jackson has parsed up to the end of its first value.
 *
 * @param value the first value; missing if the line is blank
 * @param rest  the text after it
 */
record ParsedLine(JsonNode value, String rest) {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final Pattern HARMLESS = Pattern.compile("\\s*+,?\\s*+");

    /** @throws JacksonException if the line does not begin with JSON, or as {@link ClientJson#read} does */
    static ParsedLine of(byte[] bytes, int offset, int length) {
        String line = new String(bytes, offset, length, StandardCharsets.UTF_8);
        String text = line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
        try (JsonParser parser = ClientJson.READER.createParser(text)) {
            JsonNode value = ClientJson.read(ClientJson.READER, parser);
            long end = Math.min(parser.currentLocation().getCharOffset(), text.length());
            return new ParsedLine(value, text.substring((int) end));
        }
    }

    /** Whether a message is followed by more than white space and one comma. That text could be another add. */
    boolean hasTextAfterMessage() {
        return value.has("body") && !HARMLESS.matcher(rest).matches();
    }
}
