package gcounter.lab.profile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * Attaches async-profiler to a JVM, which then writes a flame graph when it exits. Immutable.
 *
 * @param library the profiler's native library
 */
public record Profiler(Profile profile, Path library) {
    /**
     * A node's rehearsal runs the same code as its work, but before the test. Stacks with this frame are left out. The
     * compiler's work on that code stays in the graph.
     */
    private static final String REHEARSAL = "gcounter/node/rehearsal/*";

    /** Returns why no JVM can be profiled here, so that an experiment can say so before its rounds. */
    public static Optional<String> problem(Profile profile) throws IOException {
        try (ScratchDirectory scratch = ScratchDirectory.forProfiler()) {
            unpack(profile, scratch.path());
            return Optional.empty();
        } catch (Recorder.UnsupportedException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Copies the native library for this platform to the path of a {@link ScratchDirectory}. */
    public static Profiler unpack(Profile profile, Path directory) throws IOException, Recorder.UnsupportedException {
        Path file = directory.resolve("libasyncProfiler.so");
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String processor = System.getProperty("os.arch").replace("aarch64", "arm64").replace("amd64", "x64");
        String platform = system.startsWith("mac") ? "macos" : system + "-" + processor;
        try (InputStream in = Profiler.class.getResourceAsStream("/" + platform + "/libasyncProfiler.so")) {
            if (in == null) {
                throw new Recorder.UnsupportedException("--profile needs Linux or macOS on x64 or arm64, but this is "
                        + System.getProperty("os.name") + " on " + System.getProperty("os.arch") + ".");
            }
            Files.copy(in, file);
        }
        if (!file.toFile().setExecutable(true) || !Files.isExecutable(file)) {
            throw ScratchDirectory.unusable("it is mounted noexec");
        }
        return new Profiler(profile, file);
    }

    /** Returns the JVM option that writes a flame graph with this title to a file. */
    public String option(String title, Path file) {
        // By default the profiler logs to stdout, which a node reserves for messages.
        return "-agentpath:" + library + "=start," + profile.options() + ",exclude=" + REHEARSAL
                + ",log=stderr,loglevel=error,title=" + title + ",file=" + file;
    }
}
