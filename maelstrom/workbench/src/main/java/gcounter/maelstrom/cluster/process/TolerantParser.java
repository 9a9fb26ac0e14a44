package gcounter.maelstrom.cluster.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a flawed line as Maelstrom does. It takes the first JSON value and ignores the rest, replaces bytes that are
 * not UTF-8, allows control characters in strings, takes the last of repeated keys, and reads an empty body as
 * <code>{}</code>. Stateless.
 */
final class TolerantParser {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS).build();
    /** The first stands for a missing body. */
    private static final Set<String> EMPTY_BODIES = Set.of("", "null", "[]", "\"\"");

    private TolerantParser() {
    }

    /** Empty if Maelstrom rejects {@code bytes[from, to)} too. */
    static Optional<Message> parse(MessageParser strict, byte[] bytes, int from, int to) {
        try {
            JsonNode value = JSON.readTree(new String(bytes, from, to - from, StandardCharsets.UTF_8));
            if (value instanceof ObjectNode envelope && EMPTY_BODIES.contains(envelope.path("body").toString())) {
                envelope.putObject("body");
            }
            byte[] repaired = JSON.writeValueAsBytes(value);
            return Optional.of(strict.parse(repaired, 0, repaired.length));
        } catch (JsonProcessingException | MalformedMessageException e) {
            return Optional.empty();
        }
    }
}
