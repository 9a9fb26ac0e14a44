package gcounter.maelstrom.endtoend;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs the workbench in this JVM against test nodes, and finds the processes that it may have left. Each has
 * a token that its nodes carry on their command lines.
 */
final class Workbench {
    private static final int CANT_TELL = 2;
    private static final int FEW = 20;
    /**
     * The first operation of this seed adds 2, and even the slowest machine sends that one. The first few have seven
     * adds above 0, so one node gets the third, and misbehaves.
     */
    private static final String SEED = "1";

    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();
    final Path directory;
    final Path bin;
    private final String token = UUID.randomUUID().toString();

    Workbench(Path directory) throws IOException {
        this.directory = directory;
        this.bin = script(directory, token);
    }

    /** Writes a script that execs a {@link TestNode}. */
    private static Path script(Path directory, String token) throws IOException {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        return Jvm.script(directory.resolve("test node"), "-Xmx64m", "-Dtoken=" + token, "-Dtraces=" + directory,
                "-cp", classes.toString(), TestNode.class.getName());
    }

    /**
     * Runs a short test, and returns the exit status. Runs a longer one if the machine was too slow. Only thorough
     * tests may call this.
     */
    int run(String mode, String... flags) {
        int status = runOnce(mode, flags);
        if (status <= CANT_TELL && cameToLittle()) {
            out.getBuffer().setLength(0);
            err.getBuffer().setLength(0);
            String[] longer = Arrays.copyOf(flags, flags.length + 2);
            longer[flags.length] = "--time-limit";
            longer[flags.length + 1] = "30";
            return runOnce(mode, longer);
        }
        return status;
    }

    /** Otherwise the nodes of a second test would believe that they had been restarted. */
    private void forgetNodes() {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path trace : files.filter(file -> file.toString().endsWith(TestNode.TRACE)).toList()) {
                Files.delete(trace);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether few operations succeeded, because the machine was slow and not because some were given up. */
    private boolean cameToLittle() {
        try {
            JsonNode stats = results().path("stats");
            return stats.path("ok-count").intValue(0) < FEW && stats.path("info-count").intValue(0) == 0
                    && results().path("rate").path("asked").doubleValue(0) > 0;
        } catch (IOException e) {
            return false; // there are none
        }
    }

    /** Runs a short test exactly once, and returns the exit status. */
    int runOnce(String mode, String... flags) {
        forgetNodes();
        List<String> args = new ArrayList<>(List.of("test", "--bin", bin.toString(), "--node-count", "2",
                "--rate", "100", "--time-limit", "2", "--recovery-time", "1", "--no-report", "--seed", SEED));
        args.addAll(List.of(flags));
        args.addAll(List.of("--", mode));
        return execute(args.toArray(String[]::new));
    }

    /** Runs a short test of {@code flawed.py} with a journal, and returns the exit status. */
    int runFlawed(String flaw, String nodes, String... flags) {
        Needs.program("python3");
        Path node = Path.of("../src/test/nodes/flawed.py").toAbsolutePath();
        List<String> args = new ArrayList<>(List.of("test", "--bin", node.toString(), "--nodes", nodes,
                "--rate", "50", "--time-limit", "2", "--recovery-time", "0", "--seed", SEED));
        args.addAll(List.of(flags));
        args.addAll(List.of("--", flaw));
        return execute(args.toArray(String[]::new));
    }

    /** Runs any command, and returns the exit status. */
    int execute(String... args) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
    }

    Path store() {
        return directory.resolve("store/latest");
    }

    JsonNode results() throws IOException {
        return new ObjectMapper().readTree(Files.readAllBytes(store().resolve("results.json")));
    }

    /** The verdict of the last summary on stdout. */
    String verdict() {
        String text = out.toString();
        int begin = Stream.of("Valid:", "Not valid:", "Can't tell:").mapToInt(text::lastIndexOf).max().orElse(-1);
        return begin < 0 ? "" : text.substring(begin, text.indexOf("\n\n", begin)).replace('\n', ' ');
    }

    /** The processes that carry the token, dead ones not counted. */
    List<ProcessHandle> left() {
        return left(token);
    }

    /** Waits until no node is left. One that was killed stays listed for a moment. */
    void awaitNoneLeft() {
        Await.value("the end of all nodes", this::left, List::isEmpty);
    }

    static List<ProcessHandle> left(String token) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("-Dtoken=" + token))
                .toList();
    }
}
