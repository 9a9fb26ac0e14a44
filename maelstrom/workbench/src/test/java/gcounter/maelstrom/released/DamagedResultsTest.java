package gcounter.maelstrom.released;

import static gcounter.services.flags.ExitStatus.BAD_ARGUMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.web.WebServer;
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

/** Whatever one stored {@code results.json} holds, the other tests are listed, and no command crashes. */
class DamagedResultsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DAMAGED = "g-counter/20260101T000000.000Z";
    private static final Release RELEASE = Release.latest();
    private static final List<String> ODD_VALUES =
            List.of("null", "{}", "{\"a\":null}", "[null]", "[{}]", "\"text\"", "-1e999");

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
        assertThat(open(with(JsonPointer.compile(key), value), key)).isZero();
    }

    @Test
    void anyKeyMayHaveAnyValue() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        List<JsonPointer> keys = new ArrayList<>();
        addKeys(JsonPointer.empty(), keys);

        for (int i = 0; i < TestSize.of(20, 200); i++) {
            JsonPointer key = keys.get(random.nextInt(keys.size()));
            String value = ODD_VALUES.get(random.nextInt(ODD_VALUES.size()));
            String damage = key + " = " + value + ", -Dseed=" + seed;
            assertThat(open(with(key, value), damage)).as(damage).isIn(0, BAD_ARGUMENTS);
        }
    }

    @Test
    void rejectsADeeplyNestedFile() throws IOException {
        assertThat(open("{\"test\":" + "[".repeat(2000), "deep nesting")).isEqualTo(BAD_ARGUMENTS);
    }

    private void addKeys(JsonPointer parent, List<JsonPointer> keys) {
        for (var property : whole.at(parent).properties()) {
            JsonPointer key = parent.appendProperty(property.getKey());
            keys.add(key);
            addKeys(key, keys);
        }
    }

    private String with(JsonPointer key, String value) {
        ObjectNode results = whole.deepCopy();
        results.withObject(key.head()).putRawValue(key.last().getMatchingProperty(), new RawValue(value));
        return results.toString();
    }

    /** Stores the results, shows them, and returns the exit status of their comparison with an intact test. */
    private int open(String results, String damage) throws IOException {
        Path file = Files.writeString(store.resolve(DAMAGED).resolve("results.json"), results);
        Files.setLastModifiedTime(file, FileTime.fromMillis(++version * 1000)); // the server caches by this time
        StringWriter out = new StringWriter();

        assertThat(StoredTestsTest.page(server, "")).as(damage).contains(RELEASE.test(), DAMAGED)
                .doesNotContain("Exception");
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute("compare", file.getParent().toString(), store.resolve(RELEASE.test()).toString());

        assertThat(out.toString()).as(damage).doesNotContain("Exception");
        return status;
    }
}
