package gcounter.lab.experiment;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.lab.program.NodeJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One change to a program whose effect an experiment measures: another revision, another JDK, or more JVM options.
 * The other fields are empty. Immutable.
 *
 * @param name     the name in answers
 * @param revision in git's notation
 * @param jdk      the JDK's directory
 * @param options  JVM options, separated by spaces
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Variant(@JsonIgnore String name, @JsonProperty("rev") String revision, String jdk,
                      @JsonProperty("java-opts") String options) {
    /** The name of the unchanged program among other variants. */
    public static final String NOW = "now";
    /** The unchanged program in an experiment without variants. */
    public static final Variant NONE = new Variant("", "", "", "");

    /**
     * Returns the index of the variant that another is compared with. Revisions come before {@link #NOW}, and are
     * compared with the first. JDKs and JVM options come after it, and are compared with it.
     *
     * @param names of all variants, in the order of {@code VariantFlags.variants}
     */
    public static int referenceOf(int index, List<String> names) {
        return Math.max(0, names.subList(0, index).indexOf(NOW));
    }

    public NodeJvm jvm() {
        return new NodeJvm(jdk.isEmpty() ? null : Path.of(jdk), options);
    }

    /** Returns the flags that apply this variant to a test. */
    public List<String> flags() {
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
