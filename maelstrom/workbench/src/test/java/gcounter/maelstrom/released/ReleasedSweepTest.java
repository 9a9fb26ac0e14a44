package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.Machine;
import gcounter.lab.run.Environment;
import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Repository;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The flags of released versions are still accepted, and their sweeps still open. */
class ReleasedSweepTest {
    private static final Path RELEASES = Repository.path("maelstrom/src/test/released");
    private static final String NODE = "/home/user/gcounter/maelstrom/counter";

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();

    private static List<String> flags() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.find(RELEASES, 2, (file, attributes) -> file.endsWith("flags.txt"))) {
            for (Path file : files.toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines.stream().filter(line -> line.startsWith("sweep ")).distinct().toList();
    }

    @ParameterizedTest
    @MethodSource("flags")
    void acceptsEachFlag(String line) {
        for (String spelling : List.of(line, line.replaceFirst("^(sweep --\\S+) ", "$1="))) {
            String[] words = spelling.replaceFirst("sweep", "sweep --bin node --rate 1").split(" ");
            assertThatCode(() -> Main.commandLine(directory).parseArgs(words)).doesNotThrowAnyException();
        }
    }

    @Test
    void rejectsAFlagThatNoReleaseHad() {
        assertThatCode(() -> Main.commandLine(directory).parseArgs("sweep", "--bin", "node", "--rate", "1", "--never"))
                .hasMessageContaining("--never");
    }

    /** The program is there, but it is no node: a test that ran again would fail. */
    @ParameterizedTest
    @CsvSource({"b89b819,true,0,51.5,38.6", "b89b819,false,1,51.5,38.6", "b89b819,\"unknown\",2,51.5,38.6",
        "ca01803,true,0,54.5,3.21", "ca01803,false,1,54.5,3.21", "ca01803,\"unknown\",2,54.5,3.21",
        "20e1b48,true,0,56.5,8.81", "e353ec9,true,0,53.5,6.54", "e64fc9b,true,0,49,5.11",
        "fd948d07,true,0,50.5,7.06", "ace35cf0,true,0,57.5,6.13", "31078f5f,true,0,49.5,6.34",
        "3bc13f3f,true,0,47.5,13.6"})
    void sweepKeepsThePointsThatWereRun(String release, String valid, int status, String rate, String latency)
            throws IOException, InterruptedException {
        copyStore(RELEASES.resolve(release));
        Path program = Files.writeString(directory.resolve("node"), "#!/bin/sh\nexit 1\n").toRealPath();
        assertThat(program.toFile().setExecutable(true)).isTrue();
        replace("grid.json", NODE, program.toString());
        recordThisMachine();
        measuredHere("001-ours-50-1", program);
        measuredHere("002-ours-100-1", program);
        replace("001-ours-50-1/results.json", "{\n  \"valid?\" : true", "{\n  \"valid?\" : " + valid);

        assertThat(run("sweep", "--name", "sample", "--bin", "ours=" + program, "--node-count", "1", "--rate",
                "50,100", "--concurrency", "4n", "--time-limit", "2", "--warm-up", "1", "--recovery-time", "0"))
                .as(out.toString()).isEqualTo(status);
        assertThat(out.toString()).contains(rate, latency);
    }

    /** A sweep repeats tests from other machines. Older releases recorded no machine. */
    private void recordThisMachine() throws IOException {
        Path file = directory.resolve("store/sweep/sample/sweep.environment.json");
        if (Files.exists(file)) {
            replace("sweep.environment.json", Environment.read(file).machine(), Machine.describe());
        }
    }

    /** Gives the recorded conditions this machine's values, because a sweep repeats tests under other conditions. */
    private void measuredHere(String point, Path program) throws IOException, InterruptedException {
        File file = directory.resolve("store/sweep/sample/" + point + "/results.json").toFile();
        ObjectMapper json = new ObjectMapper();
        JsonNode results = json.readTree(file);
        if (results.path("conditions") instanceof ObjectNode recorded) {
            Conditions.of(program, System.getenv()).all().forEach((name, value) -> {
                if (recorded.has(name) || System.getenv(name) != null) {
                    recorded.put(name, value);
                }
            });
            json.writerWithDefaultPrettyPrinter().writeValue(file, results);
        }
    }

    private void replace(String name, String before, String after) throws IOException {
        Path file = directory.resolve("store/sweep/sample").resolve(name);
        String text = Files.readString(file);
        assertThat(text).contains(before);
        Files.writeString(file, text.replace(before, after));
    }

    private int run(String... args) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(args);
    }

    private void copyStore(Path release) throws IOException {
        try (Stream<Path> files = Files.walk(release.resolve("store"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(release.relativize(file)));
            }
        }
    }
}
