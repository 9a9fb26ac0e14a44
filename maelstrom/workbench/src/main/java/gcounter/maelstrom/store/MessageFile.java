package gcounter.maelstrom.store;

import gcounter.services.json.Json;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code messages.jsonl}: one message per line, in the order of sending. Stateless. */
public final class MessageFile {
    private MessageFile() {
    }

    /** Writes the file, unless there are no messages. */
    public static void write(List<TimedMessage> messages, Path file) throws IOException {
        if (!messages.isEmpty()) {
            try (SequenceWriter out = Json.MAPPER.writer().withRootValueSeparator("\n").writeValues(file.toFile())) {
                out.writeAll(messages);
            } catch (JacksonIOException e) {
                throw e.getCause();
            }
        }
    }

    /** @throws JacksonException if a line is not a message */
    public static List<TimedMessage> read(Path file) throws IOException {
        List<TimedMessage> messages = new ArrayList<>();
        try (Reader in = Files.newBufferedReader(file);
             MappingIterator<ObjectNode> lines = Json.MAPPER.readerFor(ObjectNode.class).readValues(in)) {
            while (lines.hasNextValue()) {
                ObjectNode line = lines.nextValue();
                line.put("body", Json.MAPPER.writeValueAsString(line.path("body")));
                messages.add(Json.MAPPER.treeToValue(line, TimedMessage.class));
            }
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
        return messages;
    }
}
