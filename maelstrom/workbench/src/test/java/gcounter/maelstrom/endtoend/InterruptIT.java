package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.store.LiveLog;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a workbench which gets a signal still reports what it has measured. */
@Thorough
class InterruptIT extends WorkbenchTest {
    private static final int SIGTERM = 15;

    private Path temporary;

    private Process start(String... flags) throws Exception {
        temporary = Files.createDirectory(directory.resolve("temporary"));
        List<String> command = Jvm.command("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary,
                "-cp", classPath(), Main.class.getName(), "test", "--bin", workbench.bin.toString(),
                "--node-count", "2", "--time-limit", "500", "--rate", "50");
        command.addAll(List.of(flags));
        return new ProcessBuilder(command).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile()).start();
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(part -> Path.of(part).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Waits for a test that has some answers. */
    private void awaitAnswers(Process process) throws Exception {
        Await.value("20 answers", this::answers, answers -> answers >= 20 || !process.isAlive());
        assertThat(process.isAlive()).as("the workbench runs").isTrue();
    }

    private long answers() throws Exception {
        Path tests = directory.resolve("store/g-counter");
        if (!Files.isDirectory(tests)) {
            return 0;
        }
        try (Stream<Path> test = Files.list(tests)) {
            return test.mapToLong(one -> LiveLog.last(one).path("ok").longValue(0)).sum();
        }
    }

    @Test
    void anInterruptedTestWritesAPartialReport() throws Exception {
        Process process = start("--profile", "cpu", "--", "correct");
        awaitAnswers(process);
        process.destroy();
        assertThat(Await.exit(process)).isEqualTo(128 + SIGTERM);
        assertThat(directory.resolve("output")).content().contains("Can't tell: This is a partial report, because",
                "\noperations  ", "\nrate ", "\nadds ").doesNotContain("ended with", "\tat ");
        assertThat(temporary).isEmptyDirectory();
        assertThat(workbench.results().path("partial").booleanValue()).isTrue();
        assertThat(workbench.results().path("rate").path("achieved").doubleValue()).isPositive();
        assertThat(workbench.store().resolve("report.html")).content().contains("partial report", "operations over ")
                .doesNotContain("over 500 s");
    }

    /** The live file is written just before the rehearsal, which takes a second. */
    @Test
    void aSignalDuringTheRehearsalStartsNoNode() throws Exception {
        Process process = start("--rate", "1000", "--", "correct");
        Await.value("the live file", () -> filesNamed(LiveFile.NAME), files -> files > 0);

        process.destroy();

        assertThat(Await.exit(process)).isEqualTo(128 + SIGTERM);
        assertThat(directory.resolve("output")).content().contains("Interrupted: there are no results.");
        assertThat(filesNamed("n0.log")).isZero();
    }

    private long filesNamed(String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith(name)).count();
        }
    }

    @Test
    void aViolationThatWasFoundStaysOne() throws Exception {
        Process process = start("--no-report", "--", "goes-down");
        awaitAnswers(process);
        process.destroy();
        assertThat(Await.exit(process)).isEqualTo(128 + SIGTERM);
        assertThat(directory.resolve("output")).content().contains("Not valid: Read ", "\nThis is a partial report");
        assertThat(workbench.results().path("partial").booleanValue()).isTrue();
    }
}
