package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.program.Conditions;
import gcounter.lab.program.Machine;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.run.Environment;
import gcounter.lab.run.ReportLedger;
import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Release;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The sweeps of the releases still open. */
class ReleasedSweepTest {
    private static final String NODE = "/home/user/gcounter/maelstrom/counter";

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();

    @ParameterizedTest
    @EnumSource(Release.class)
    void sweepKeepsThePointsThatWereRun(Release release) throws IOException, InterruptedException {
        assertResumes(release, "true", 0);
    }

    @ParameterizedTest
    @CsvSource({"B89B819,false,1", "B89B819,\"unknown\",2", "CA01803,false,1", "CA01803,\"unknown\",2"})
    void aStoredVerdictDecidesTheStatus(Release release, String valid, int status)
            throws IOException, InterruptedException {
        assertResumes(release, valid, status);
    }

    /** The program is there, but it is no node: a test that ran again would fail. */
    private void assertResumes(Release release, String valid, int status) throws IOException, InterruptedException {
        release.copyStore(directory.resolve("store"));
        Path program = Files.writeString(directory.resolve("node"), "#!/bin/sh\nexit 1\n").toRealPath();
        assertThat(program.toFile().setExecutable(true)).isTrue();
        replace("grid.json", NODE, program.toString());
        recordThisMachine();
        removeUnlistedReports();
        measuredHere("001-ours-50-1", program);
        measuredHere("002-ours-100-1", program);
        replace("001-ours-50-1/results.json", "{\n  \"valid?\" : true", "{\n  \"valid?\" : " + valid);

        assertThat(run("sweep", "--resume", "--same-program", "--bin", "ours=" + program, "--node-count", "1", "--rate",
                "50,100", "--concurrency", "4n", "--time-limit", "2", "--warm-up", "1", "--recovery-time", "0"))
                .as(out.toString()).isEqualTo(status);
        assertThat(out.toString()).contains(release.expected("sweep.rate"), release.expected("sweep.p99"));
    }

    /** That is a step of the upgrade from 1.14.0 and earlier. */
    private void removeUnlistedReports() throws IOException {
        Path sweep = directory.resolve("store/sweep/sample");
        if (!Files.exists(sweep.resolve(ReportLedger.FILE))) {
            for (String report : List.of("sweep.json", "sweep.csv", "table.txt", "report.md", "report.html")) {
                Files.deleteIfExists(sweep.resolve(report));
            }
        }
    }

    /** A sweep refuses tests from other machines. Older releases recorded no machine. */
    private void recordThisMachine() throws IOException {
        Path file = directory.resolve("store/sweep/sample/sweep.environment.json");
        if (Files.exists(file)) {
            replace("sweep.environment.json", Environment.read(file).machine(), Machine.describe());
        }
    }

    /** Gives the recorded conditions this machine's values, because a sweep refuses tests under other conditions. */
    private void measuredHere(String point, Path program) throws IOException, InterruptedException {
        File file = directory.resolve("store/sweep/sample/" + point + "/results.json").toFile();
        ObjectMapper json = new ObjectMapper();
        JsonNode results = json.readTree(file);
        if (results.path("conditions") instanceof ObjectNode recorded) {
            Conditions.of(program, new NodeJvm(null, ""), System.getenv()).all().forEach((name, value) -> {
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
}
