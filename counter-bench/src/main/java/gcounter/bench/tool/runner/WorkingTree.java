package gcounter.bench.tool.runner;

import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.Provenance;
import gcounter.node.ProgramVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.util.Version;

/** Reads the state of the repository, for the record of a run. Stateless. */
public final class WorkingTree {
    private WorkingTree() {}

    /** Starts the record of a run without variants. */
    public static EnvironmentProbe probe(Path home) {
        return probe(home, List.of());
    }

    /** Reads the state of the repository at once, because the run may write to it. */
    static EnvironmentProbe probe(Path home, List<BuiltVariant> variants) {
        String built = ProgramVersion.number().replaceFirst("^[^+]*\\+g", "");
        String commit = git(home, "describe", "--always", "--exclude=*", "--dirty=+").orElse(built);
        Map<String, Provenance> provenance = new LinkedHashMap<>();
        variants.stream().filter(variant -> variant.provenance() != null)
                .forEach(variant -> provenance.put(variant.name(), variant.provenance()));
        String jmh = Version.getPlainVersion();
        return new EnvironmentProbe(new EnvironmentProbe.Subject(commit, jmh, provenance));
    }

    /** Returns git's output; empty without git or a repository. */
    private static Optional<String> git(Path home, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", home.toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
            return git.waitFor() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
