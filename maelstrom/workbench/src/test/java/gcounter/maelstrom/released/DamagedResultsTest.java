package gcounter.maelstrom.released;

import static gcounter.services.flags.ExitStatus.BAD_ARGUMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.web.WebServer;
import gcounter.testkit.BadJson;
import gcounter.testkit.Release;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Whatever one stored {@code results.json} holds, the other tests are listed, and no command crashes. */
class DamagedResultsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DAMAGED = "g-counter/20260101T000000.000Z";
    private static final Release RELEASE = Release.latest();

    @TempDir
    private Path directory;
    private Path store;
    private JsonNode whole;
    private WebServer server;
    private long version;

    @BeforeEach
    void serve() throws IOException {
        store = directory.resolve("store");
        RELEASE.copyStore(store);
        whole = JSON.readTree(store.resolve(RELEASE.test()).resolve("results.json").toFile());
        Files.createDirectory(store.resolve(DAMAGED));
        server = new WebServer(store, new InetSocketAddress("localhost", 0), null);
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"/faults | [null]", "/conditions/commit | null", "/test/nodes | [null]"})
    void aNullInAListOrAMapIsIgnored(String key, String value) throws IOException {
        assertThat(open(BadJson.with(whole, JsonPointer.compile(key), value), key)).isZero();
    }

    @Test
    void anyKeyMayHaveAnyValue() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        for (int i = 0; i < TestSize.of(20, 200); i++) {
            String damage = "-Dseed=" + seed;
            assertThat(open(BadJson.withOddValue(whole.toString(), random), damage)).as(damage).isIn(0, BAD_ARGUMENTS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep/sample/grid.json", "sweep/sample/sweep.json",
        "bench/after/results.environment.json"})
    void aDamagedSweepOrBenchmarkIsListed(String name) throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        String intact = Files.readString(store.resolve(name));
        for (int i = 0; i < TestSize.of(20, 200); i++) {
            Files.writeString(store.resolve(name), BadJson.withOddValue(intact, random));
            assertThat(StoredTestsTest.page(server, "")).as("-Dseed=" + seed).contains(RELEASE.test(), "sample");
        }
    }

    @Test
    void damagedMessagesAreDrawnOrRefused() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        Path file = store.resolve(RELEASE.test()).resolve("messages.jsonl");
        List<String> intact = Files.readAllLines(file).subList(0, 20);
        for (int i = 0; i < TestSize.of(20, 200); i++) {
            List<String> lines = new ArrayList<>(intact);
            int damaged = random.nextInt(lines.size());
            lines.set(damaged, BadJson.withOddValue(lines.get(damaged), random));
            Files.write(file, lines);
            assertThat(run("-Dseed=" + seed, "lamport", file.getParent().toString())).as("-Dseed=" + seed)
                    .isIn(0, BAD_ARGUMENTS);
        }
    }

    @Test
    void rejectsADeeplyNestedFile() throws IOException {
        assertThat(open("{\"test\":" + "[".repeat(2000), "deep nesting")).isEqualTo(BAD_ARGUMENTS);
    }

    /** Stores the results, shows them, and returns the exit status of their comparison with an intact test. */
    private int open(String results, String damage) throws IOException {
        Path file = Files.writeString(store.resolve(DAMAGED).resolve("results.json"), results);
        Files.setLastModifiedTime(file, FileTime.fromMillis(++version * 1000)); // the server caches by this time
        assertThat(StoredTestsTest.page(server, "")).as(damage).contains(RELEASE.test(), DAMAGED)
                .doesNotContain("Exception");
        return run(damage, "compare", file.getParent().toString(), store.resolve(RELEASE.test()).toString());
    }

    private int run(String damage, String... arguments) {
        StringWriter out = new StringWriter();
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(arguments);

        assertThat(out.toString()).as(damage).doesNotContain("Exception");
        return status;
    }
}
