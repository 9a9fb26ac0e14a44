package gcounter.maelstrom.cluster.process;

import gcounter.node.wire.JsonText;
import gcounter.services.json.Json;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a flawed line as Maelstrom does. It takes the first JSON value and ignores the rest, replaces bytes that are
 * not UTF-8, allows control characters in strings, takes the last of repeated keys, and reads an empty body as
 * <code>{}</code>. Stateless.
 */
final class TolerantParser {
    private static final ObjectReader TOLERANT =
            Json.MAPPER.reader().with(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS);
    /** The first stands for a missing body. */
    private static final Set<String> EMPTY_BODIES = Set.of("", "null", "[]", "\"\"");

    private TolerantParser() {
    }

    /** Empty if Maelstrom rejects {@code bytes[from, to)} too. */
    static Optional<Message> parse(MessageParser strict, byte[] bytes, int from, int to) {
        try {
            JsonNode value = TOLERANT.readTree(new String(bytes, from, to - from, StandardCharsets.UTF_8));
            if (value instanceof ObjectNode envelope && EMPTY_BODIES.contains(JsonText.of(envelope.path("body")))) {
                envelope.putObject("body");
            }
            byte[] repaired = Json.MAPPER.writeValueAsBytes(value);
            return Optional.of(strict.parse(repaired, 0, repaired.length));
        } catch (JacksonException | MalformedMessageException _) {
            return Optional.empty();
        }
    }
}
