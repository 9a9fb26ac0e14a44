package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs with passwords in their variables, and searches all that they store and show. */
class SecretsIT {
    private static final String SECRET = "SECRET";
    private static final Map<String, String> VARIABLES = Map.of(
            "JAVA_TOOL_OPTIONS", "-Xss2m -Da=SECRET\n-Db='two SECRET \"words\\'",
            "JDK_JAVA_OPTIONS", "-Dc=SECRET",
            "COUNTER_JAVA_OPTS", "-Dd=SECRET#\"\\",
            "RSYNC_OPTIONS", "--from me:SECRET@example.invalid");
    private static final List<String> SMALL = List.of("--node-count", "1", "--rate", "20", "--concurrency", "2",
            "--time-limit", "1", "--recovery-time", "0");

    @TempDir
    private Path directory;
    @TempDir
    private Path tools;

    private final Path counter = Repository.path("maelstrom/counter");

    /** Returns the output, without the lines that the workbench's own JVM writes before our code runs. */
    private String workbench(String command, String script, String... flags) throws Exception {
        Path node = Programs.write(tools.resolve("node"), "#!/bin/sh\n" + script + "\n");
        List<String> words = new ArrayList<>(Jvm.command("-De=SECRET", "-cp", System.getProperty("java.class.path"),
                Main.class.getName(), command, "--bin", node.toString()));
        words.addAll(SMALL);
        words.addAll(List.of(flags));
        return run(words).replaceFirst("(?s)^.*?words\\\\'\n", "");
    }

    private String run(List<String> words) throws Exception {
        Path output = tools.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(VARIABLES);
        builder.environment().put("XDG_CACHE_HOME", tools.toString());
        Await.exit(builder.start());
        return Files.readString(output);
    }

    private void assertNoFileHasASecret() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile)).isNotEmpty().noneMatch(SecretsIT::hasSecret);
        }
    }

    private static boolean hasSecret(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aTestWhoseNodeCrashesShowsNone() throws Exception {
        String output = workbench("test", "'" + counter + "' --version >&2; exit 3", "--password", SECRET,
                "--log-stderr");

        assertThat(output).contains("Picked up JAVA_TOOL_OPTIONS: -Xss2m -Da=***").doesNotContain(SECRET);
        assertNoFileHasASecret();
    }

    @Test
    @Thorough
    void theUnfinishedLineOfAHangingNodeIsShown() throws Exception {
        String output = workbench("test", "printf 'waiting for the config' >&2; exec sleep 600", "--init-timeout", "5");

        assertThat(output).contains("\n  waiting for the config");
    }

    @Test
    @Thorough
    void aSweepStoresNoneAndPutsNoneOnACommandLine() throws Exception {
        Needs.linux();
        String output = workbench("sweep", "cat /proc/$PPID/cmdline >&2; exec '" + counter + "'", "--name", "s",
                "--with", "--password " + SECRET + " --report");

        assertThat(output).contains("JDK_JAVA_OPTIONS='-Dc=***'").doesNotContain(SECRET);
        assertThat(directory.resolve("store/sweep/s/001-node-20-1/store/latest/node-logs/n0.log")).content()
                .contains(Main.class.getName(), "Picked up");
        assertNoFileHasASecret();
    }

    @Test
    @Thorough
    void aFlightRecordingHasNone() throws Exception {
        workbench("test", "exec '" + counter + "' # reads COUNTER_JAVA_OPTS", "--init-timeout", "120",
                "--java-opts=-XX:StartFlightRecording");

        assertThat(directory.resolve("store/latest/profile/n0.jfr")).isNotEmptyFile();
        assertNoFileHasASecret();
    }

    @Test
    void aLauncherPassesPropertiesOnWithoutItsCommandLine() throws Exception {
        Needs.linux();
        Path errors = tools.resolve("errors");
        ProcessBuilder builder = new ProcessBuilder(counter.toString()).redirectError(errors.toFile());
        builder.environment().put("COUNTER_JAVA_OPTS", "-XshowSettings:properties -Dd=SECRET#\"\\'$HOME*");
        builder.environment().put("LD_LIBRARY_PATH", tools + ":" + System.getProperty("java.home") + "/lib/server");
        Process node = builder.start();
        try {
            Await.value("the properties", () -> Files.readString(errors),
                    text -> text.contains("user.name") || !node.isAlive());

            assertThat(errors).content().contains("d = SECRET#\"\\'$HOME*\n");
            assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/cmdline")))
                    .contains("-XshowSettings").doesNotContain(SECRET);
        } finally {
            node.destroyForcibly();
        }
    }
}
