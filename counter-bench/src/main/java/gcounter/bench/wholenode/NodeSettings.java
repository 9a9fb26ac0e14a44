package gcounter.bench.wholenode;

import gcounter.lab.program.NodeJvm;
import gcounter.services.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;

/**
 * One of the nodes that a fork measures in turn. JMH starts the forks, so a system property carries the nodes there.
 * Immutable.
 *
 * @param params  the benchmark's parameters for this node
 * @param counter the launcher of another revision of the node; null for the one in the repository
 * @param jvm     the JDK and JVM options of the node
 */
public record NodeSettings(Map<String, String> params, Path counter, NodeJvm jvm) {
    /** The parameter that names the kind of node. */
    public static final String NODE = "node";
    /** The parameter that holds the node's options. */
    public static final String OPTIONS = "options";

    private static final String PROPERTY = "bench.nodes";

    /**
     * Returns the nodes of this fork, or one node if {@code bench} did not start the fork.
     *
     * @param options the options of that one node
     */
    static List<NodeSettings> ofThisJvm(String options) {
        String nodes = System.getProperty(PROPERTY);
        if (nodes == null) {
            return List.of(new NodeSettings(Map.of(OPTIONS, options), null, new NodeJvm(null, "")));
        }
        return Json.MAPPER.readValue(nodes, new TypeReference<>() {});
    }

    /** The JVM option that gives them to a fork. */
    public static String option(List<NodeSettings> nodes) {
        return "-D" + PROPERTY + "=" + Json.MAPPER.writeValueAsString(nodes);
    }

    /** Returns whether a JVM option came from {@link #option}. */
    public static boolean isOption(String option) {
        return option.startsWith("-D" + PROPERTY + "=");
    }

    /** The kind of this node, or else the one that JMH has set. */
    NodeKind kind(NodeKind usual) {
        return NodeKind.valueOf(params.getOrDefault(NODE, usual.name()));
    }

    /** Returns the launcher of this node. */
    public Path program() throws IOException {
        return kind(NodeKind.counter).program(this);
    }

    /** The words for the command line of {@code counter}. */
    List<String> options() {
        String options = params.getOrDefault(OPTIONS, "").strip();
        return options.isEmpty() ? List.of() : List.of(options.split("\\s+"));
    }
}
