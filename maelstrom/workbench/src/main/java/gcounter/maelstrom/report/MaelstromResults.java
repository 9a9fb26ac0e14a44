package gcounter.maelstrom.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.maelstrom.report.edn.EdnReader;
import gcounter.maelstrom.report.edn.EdnWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Reads and writes {@code results.edn}, Maelstrom's file of results. Stateless. */
public final class MaelstromResults {
    /** The file's name in the directory of a test. */
    static final String NAME = "results.edn";

    private MaelstromResults() {
    }

    /**
     * Writes the results in Maelstrom's shape, and returns that tree. The verdict comes last, and {@code nil} stands
     * for no errors.
     */
    public static JsonNode write(Map<String, Object> results, Path directory) throws IOException {
        ObjectNode tree = new ObjectMapper().valueToTree(results);
        if (tree.path("workload") instanceof ObjectNode workload && workload.path("errors").isEmpty()) {
            workload.putNull("errors");
        }
        JsonNode valid = tree.remove("valid?");
        tree.set("valid?", valid);
        Files.writeString(directory.resolve(NAME), EdnWriter.write(tree));
        return tree;
    }

    /**
     * Reads a file that Maelstrom or the workbench wrote.
     *
     * @param name the file's name in error messages
     * @throws NotATestException if the file is unreadable or does not hold a test's results
     */
    static StoredResults read(Path file, String name) throws NotATestException {
        try {
            JsonNode results = EdnReader.read(Files.readString(file));
            if (!results.has("valid?") || !results.has("workload")) {
                throw new NotATestException(name + " does not hold a test's results");
            }
            return new StoredResults(results);
        } catch (IllegalArgumentException e) {
            throw new NotATestException(name + " " + e.getMessage());
        } catch (IOException e) {
            throw new NotATestException(name + " can't be read: " + e);
        }
    }
}
