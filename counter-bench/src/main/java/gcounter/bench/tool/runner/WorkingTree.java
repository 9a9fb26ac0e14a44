package gcounter.bench.tool.runner;

import com.google.common.hash.Hashing;
import gcounter.bench.Home;
import gcounter.lab.program.ProgramFiles;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.Provenance;
import gcounter.node.ProgramVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        String changes = git(home, "diff", "--no-ext-diff", "HEAD", "--", ".", ":!*.md", ":!counter-bench/results")
                .orElseGet(WorkingTree::jarHash);
        // The directory of a build is named after the hash of its files.
        List<Path> builds = variants.stream().map(BuiltVariant::counter).toList();
        String sources = Hashing.farmHashFingerprint64()
                .hashString(changes + untrackedSources(home) + builds, StandardCharsets.UTF_8).toString();
        Map<String, Provenance> provenance = new LinkedHashMap<>();
        variants.stream().filter(variant -> variant.provenance() != null)
                .forEach(variant -> provenance.put(variant.name(), variant.provenance()));
        String jmh = Version.getPlainVersion();
        return new EnvironmentProbe(new EnvironmentProbe.Subject(commit, sources, jmh, provenance));
    }

    /** Without git, the jar of the benchmarks shows an edit. It also holds the node's classes. */
    private static String jarHash() {
        return Files.isRegularFile(Home.code()) ? ProgramFiles.of(Home.code()).hash() : "";
    }

    /** Returns the names and texts of the sources that git does not track, such as a new benchmark. */
    private static String untrackedSources(Path home) {
        String names = git(home, "ls-files", "-z", "--others", "--", "counter-*/src/main/*.java",
                "maelstrom/*/src/main/*.java").orElse("");
        return Stream.of(names.split("\0")).filter(name -> !name.isEmpty())
                .map(name -> name + text(home.resolve(name))).collect(Collectors.joining());
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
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
