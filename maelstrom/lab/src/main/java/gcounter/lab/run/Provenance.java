package gcounter.lab.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import gcounter.lab.document.text.ShortList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a variant is: where its program comes from, and how it was started. Fields that don't apply are empty.
 * Immutable.
 *
 * @param program      the node's command line, if variants may differ in it
 * @param revision     as {@code --rev} names it; empty for the working tree, and before 1.14.0
 * @param jdk          the JDK's directory, if the variant has one of its own
 * @param options      the JVM options that the variant adds
 * @param changedFiles the files in which its revision differs from that of its reference
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Provenance(String program, String revision, String commit, String jdk, String options,
        List<String> changedFiles) {
    /** Fills in the fields that a stored record leaves out. */
    public Provenance {
        program = Objects.requireNonNullElse(program, "");
        revision = Objects.requireNonNullElse(revision, "");
        commit = Objects.requireNonNullElse(commit, "");
        jdk = Objects.requireNonNullElse(jdk, "");
        options = Objects.requireNonNullElse(options, "");
        changedFiles = Objects.requireNonNullElse(changedFiles, List.of());
    }

    public Provenance withProgram(String commandLine) {
        return new Provenance(commandLine, revision, commit, jdk, options, changedFiles);
    }

    /** Describes a variant, as in "g1: commit 1a2b3c4, JVM options -XX:+UseG1GC." */
    String describe(String variant) {
        String facts = Stream.of(fact("", program), fact("commit ", commit), fact("JDK ", jdk),
                fact("JVM options ", options)).flatMap(Optional::stream).collect(Collectors.joining(", "));
        String changes = changedFiles.isEmpty() ? "" : " Changed files: " + ShortList.of(changedFiles) + ".";
        return variant + ": " + (facts.isEmpty() ? "the program as it is" : facts) + "." + changes;
    }

    private static Optional<String> fact(String name, String value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(name + value);
    }
}
