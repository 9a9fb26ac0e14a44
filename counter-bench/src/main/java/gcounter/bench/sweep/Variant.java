package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.program.NodeJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One change to a program whose effect an experiment measures: another revision, another JDK, or more JVM options. What
 * is not changed is empty. Immutable.
 *
 * @param name     for people
 * @param revision as git has it
 * @param jdk      the JDK's directory
 * @param options  JVM options, separated by spaces
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Variant(@JsonIgnore String name, @JsonProperty("rev") String revision, String jdk,
                      @JsonProperty("java-opts") String options) {
    /** The program as it is. */
    public static final Variant NONE = new Variant("", "", "", "");

    /** What the nodes' JVMs get. */
    public NodeJvm jvm() {
        return new NodeJvm(jdk.isEmpty() ? null : Path.of(jdk), options);
    }

    /** The flags of a test that has it. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        if (!jdk.isEmpty()) {
            flags.add("--jdk=" + jdk);
        }
        if (!options.isEmpty()) {
            flags.add("--java-opts=" + options);
        }
        return flags;
    }
}
