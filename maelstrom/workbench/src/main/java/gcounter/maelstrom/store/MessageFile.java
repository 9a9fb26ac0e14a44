package gcounter.maelstrom.store;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes {@code messages.jsonl}: one message per line, in the order of sending. Stateless. */
public final class MessageFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private MessageFile() {
    }

    /** Writes the file, unless there are no messages. */
    public static void write(List<TimedMessage> messages, Path file) throws IOException {
        if (!messages.isEmpty()) {
            try (SequenceWriter out = JSON.writer().withRootValueSeparator("\n").writeValues(file.toFile())) {
                out.writeAll(messages);
            }
        }
    }

    public static List<TimedMessage> read(Path file) throws IOException {
        List<TimedMessage> messages = new ArrayList<>();
        try (Reader in = Files.newBufferedReader(file);
             MappingIterator<ObjectNode> lines = JSON.readerFor(ObjectNode.class).readValues(in)) {
            while (lines.hasNextValue()) {
                ObjectNode line = lines.nextValue();
                messages.add(JSON.treeToValue(line.put("body", line.path("body").toString()), TimedMessage.class));
            }
        }
        return messages;
    }
}
