package gcounter.maelstrom.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.cli.Counterd;
import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A shell that stays open, so its variables and its programs in the background last. A command that fails ends the
 * test. {@code sudo} does nothing, and the launchers run this build's classes.
 */
final class OperatorShell implements AutoCloseable {
    /** The subdirectory with the launchers and the transcripts. All other files come from the commands. */
    static final String OWN_FILES = "maelstrom";

    private static final String DONE = "[done]\n";
    private static final String FAILED = "[failed]\n";

    private final Path transcript;
    private final Process shell;
    private String commands;
    /** Where the output of these commands begins in the transcript. */
    private int start;

    OperatorShell(Path directory) throws IOException {
        writeLauncher(directory, "counterd", Counterd.class);
        writeLauncher(directory, "maelstrom", Main.class);
        transcript = Files.createTempFile(directory.resolve(OWN_FILES), "shell", ".txt");
        ProcessBuilder builder = new ProcessBuilder("sh", "-e").directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(transcript.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|ETCD.*|GIT_.*"));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        shell = builder.start();
        // A shell that has failed waits for its programs, so that close() still finds them.
        run("sudo() { :; }; trap 'printf \"" + FAILED + "\"; wait' EXIT");
    }

    private static void writeLauncher(Path directory, String name, Class<?> main) throws IOException {
        Path launcher = Files.createDirectories(directory.resolve(OWN_FILES)).resolve(name);
        Jvm.script(launcher, "-Xmx256m", main.getName());
    }

    /** Returns what the commands have printed. */
    String run(String next) {
        begin(next);
        return finish();
    }

    /** Enters commands without waiting for them. */
    void begin(String next) {
        try {
            commands = next;
            start = Files.readString(transcript).length();
            // The shell itself overlooks a failure on the left of &&.
            String input = "{\n" + next + "\n} </dev/null\n[ $? = 0 ]\nprintf '" + DONE + "'\n";
            shell.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            shell.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the commands, and returns what they have printed. */
    String finish() {
        String output = Await.value("the end of " + commands, () -> Files.readString(transcript).substring(start),
                printed -> printed.contains(DONE) || printed.contains(FAILED));
        assertThat(output).as("%s", commands).doesNotContain(FAILED);
        return output.replace(DONE, "").strip();
    }

    @Override
    public void close() {
        List<ProcessHandle> programs = shell.descendants().toList();
        programs.forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
        // A zombie counts as alive, but has no command.
        Await.value("the end of the shell's programs",
                () -> programs.stream().flatMap(program -> program.info().command().stream()).toList(), List::isEmpty);
    }
}
