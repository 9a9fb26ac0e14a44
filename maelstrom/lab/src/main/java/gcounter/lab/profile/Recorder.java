package gcounter.lab.profile;

import gcounter.lab.program.JvmOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes each node's JVM write a flame graph or a flight recording, and moves the files to the test's directory. A node
 * writes them when it exits, so a restarted node overwrites those of its earlier process. Used by the test's thread.
 */
public final class Recorder implements AutoCloseable {
    /** Writing a recording takes seconds on a busy machine. */
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final Path program;
    private final Map<String, String> environment;
    private final Profile profile;
    private final ScratchDirectory scratch;
    private final Profiler profiler;

    /** The profiler can't run on this machine. The message tells the user why. */
    public static final class UnsupportedException extends Exception {
        private static final long serialVersionUID = 1;

        UnsupportedException(String sentence) {
            super(sentence, null, false, false);
        }
    }

    /**
     * @param program     the nodes' program
     * @param environment the nodes' environment variables
     * @param profile     null for none
     */
    public Recorder(Path program, Map<String, String> environment, Profile profile)
            throws IOException, UnsupportedException {
        this.program = program;
        this.environment = environment;
        this.profile = profile;
        this.scratch = isOn() ? ScratchDirectory.forProfiler() : null;
        try {
            this.profiler = profile == null ? null : Profiler.unpack(profile, scratch.path());
        } catch (IOException | UnsupportedException e) {
            close();
            throw e;
        }
    }

    private boolean isOn() {
        return profile != null || FlightRecording.isIn(environment);
    }

    /** The environment of one node. */
    public Map<String, String> environment(String node) {
        Map<String, String> variables = new HashMap<>(environment);
        if (isOn()) {
            variables.replaceAll((name, value) -> FlightRecording.to(scratch.path().resolve(node + ".jfr"), value));
        }
        if (profile != null) {
            Map.Entry<String, String> variable = JvmOptions.of(program,
                    profiler.option(node, scratch.path().resolve(profile.file(node))), variables);
            variables.put(variable.getKey(), variable.getValue());
        }
        return variables;
    }

    /** Returns the time that a node may take to exit. */
    public Duration grace(Duration usual) {
        return isOn() ? GRACE : usual;
    }

    /**
     * Moves the recordings to a directory, once the nodes have ended.
     *
     * @return a warning that names the nodes whose flame graph is missing, or an empty string
     */
    public String collect(List<String> nodes, Path directory) throws IOException {
        if (!isOn()) {
            return "";
        }
        try (Stream<Path> files = Files.list(scratch.path())) {
            for (Path file : files.filter(one -> profiler == null || !one.equals(profiler.library())).toList()) {
                Files.createDirectories(directory);
                Files.move(file, directory.resolve(file.getFileName().toString()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        List<String> missing = nodes.stream().filter(node -> profile != null
                && !Files.exists(directory.resolve(profile.file(node)))).toList();
        return missing.isEmpty() ? "" : "There is no flame graph of " + String.join(", ", missing)
                + ": only a node that runs on a JVM, and exits when its stdin closes, writes one. "
                + "If the profiler failed, the node's log gives the reason.";
    }

    /** Deletes the profiler and any recordings that were not collected. */
    @Override
    public void close() throws IOException {
        if (scratch != null) {
            scratch.close();
        }
    }
}
