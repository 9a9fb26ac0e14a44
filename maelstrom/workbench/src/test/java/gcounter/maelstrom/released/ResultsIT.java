package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.endtoend.ClassPathNode;
import gcounter.testkit.Needs;
import gcounter.testkit.Release;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** People's scripts read results.json: a test leaves each field that the released version left. */
@Thorough
class ResultsIT {
    @TempDir
    private Path directory;

    /** The paths of all fields, except those inside lists. */
    private static Stream<String> fields(String at, JsonNode part) {
        return part.properties().stream().flatMap(field -> Stream.concat(Stream.of(at + "/" + field.getKey()),
                fields(at + "/" + field.getKey(), field.getValue())));
    }

    /** Only a Linux that counts the turns of a thread reports its waits for a processor. */
    private static boolean reportsWaits() throws IOException {
        Path schedstat = Path.of("/proc/thread-self/schedstat");
        return Files.exists(schedstat) && !Files.readString(schedstat).strip().endsWith(" 0");
    }

    private static void assertEachFileIsInTheManual(Path test) throws IOException {
        String page = Files.readString(Path.of("../doc/verdicts.md"));
        try (Stream<Path> files = Files.list(test)) {
            assertThat(files).allSatisfy(file -> assertThat(page).contains("| `" + file.getFileName()));
        }
    }

    @Test
    void haveEachField() throws IOException {
        Needs.linux(); // other systems leave out the CPU times
        StringWriter out = new StringWriter();
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(
                "test", "--bin", ClassPathNode.writeTo(directory).toString(),
                "--node-count", "2", "--rate", "50", "--time-limit", "2",
                "--recovery-time", "0", "--nemesis", "loss");
        assertThat(status).as(out.toString()).isBetween(0, 2);
        assertEachFileIsInTheManual(directory.resolve("store/latest"));
        JsonNode today = new ObjectMapper().readTree(directory.resolve("store/latest/results.json").toFile());
        Set<String> absent = new HashSet<>();
        absent.add("/conditions/commit"); // this test's node is in no repository
        absent.add("/latency/workbench/processors-taken-by"); // only if the workbench had to wait for a processor
        if (!reportsWaits()) {
            absent.add("/latency/workbench/processor-share");
        }
        for (Release release : Release.values()) {
            JsonNode released = release.json("store/" + release.test() + "/results.json");
            Stream<String> expected = fields("", released).filter(field -> !absent.contains(field));
            assertThat(fields("", today)).as(release.name()).containsAll(expected.toList());
        }
    }
}
