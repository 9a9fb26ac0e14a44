package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A directory with a user's benchmarks, in which the JDK's tools run with JMH and {@code bench} on the class path. */
record ForeignProject(Path directory) {
    /** A run starts several JVMs in turn and writes a report, while other tests' benchmarks use the same cores. */
    private static final Duration FORKS_AND_REPORT = Duration.ofMinutes(1);

    /** @param file the name of the source's file */
    static ForeignProject compile(Path directory, String file, String source) throws Exception {
        Files.writeString(directory.resolve(file), source);
        ForeignProject project = new ForeignProject(directory);
        project.run("javac", "-processor", "org.openjdk.jmh.generators.BenchmarkProcessor", "-d", ".", file);
        return project;
    }

    Process start(String tool, String... arguments) throws IOException {
        String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/" + tool, "-cp",
                classPath));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile()).start();
    }

    /** Runs a tool that has to succeed. */
    void run(String tool, String... arguments) throws Exception {
        int status = Await.exit(start(tool, arguments), FORKS_AND_REPORT);
        assertThat(status).as(output()).isZero();
    }

    /** Returns what the last tool has printed. */
    String output() throws IOException {
        return Files.readString(directory.resolve("log"));
    }
}
