package gcounter.maelstrom.store;

import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.edn.EdnWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes {@code results.edn}, Maelstrom's file of results. {@link StoredResults} reads it. Stateless. */
public final class MaelstromResults {
    /** The file's name in the directory of a test. */
    static final String NAME = "results.edn";

    private MaelstromResults() {
    }

    public static void write(TestResults results, Path directory) throws IOException {
        Files.writeString(directory.resolve(NAME), text(results));
    }

    /** Formats the results in Maelstrom's shape: the verdict comes last, and {@code nil} stands for no errors. */
    static String text(TestResults results) {
        ObjectNode tree = ResultsJson.tree(results);
        if (tree.path("workload") instanceof ObjectNode workload && results.workload().errors().isEmpty()) {
            workload.putNull("errors");
        }
        JsonNode valid = tree.remove("valid?");
        tree.set("valid?", valid);
        return EdnWriter.write(tree);
    }
}
