package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.StoredResults;
import gcounter.maelstrom.web.WebServer;
import gcounter.testkit.Await;
import gcounter.testkit.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.ObjectMapper;

/** The tests and sweeps that the released version stored still open. */
@ParameterizedClass
@EnumSource(Release.class)
class StoredTestsTest {
    @Parameter
    private Release release;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void copy() throws IOException {
        release.copyStore(directory.resolve("store"));
    }

    private int run(String... args) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(args);
    }

    private String stored(String path) {
        return directory.resolve("store").resolve(path).toString();
    }

    @Test
    void compareReadsThem() throws IOException {
        assertThat(run("compare", stored(release.test()), stored("sweep/sample/001-ours-50-1/store/latest"))).isZero();
        assertThat(out.toString()).contains("p99", release.expected("test.p99")).doesNotContain("Exception");
    }

    /** A key that no record has would be lost on the way. Lists are compared by position. */
    @Test
    void theRecordsHoldAllTheirKeysAndValues() throws Exception {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory.resolve("store"))) {
            files = all.filter(file -> file.endsWith("results.json") && !file.startsWith(stored("bench"))).toList();
        }
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            Record results = file.startsWith(stored("load"))
                    ? ResultsJson.read(Files.readString(file), LoadResults.class)
                    : StoredResults.readWhole(file, file.toString());
            assertThat(values(ResultsJson.text(results))).as(file.toString())
                    .containsAllEntriesOf(values(Files.readString(file).replace(Release.PASSWORD, "***")));
        }
    }

    /** The text of each value, by its JSON pointer. */
    private static Map<String, String> values(String json) throws IOException {
        Map<String, String> values = new TreeMap<>();
        try (JsonParser parser = new ObjectMapper().createParser(json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isScalarValue()) {
                    values.put(parser.streamReadContext().pathAsPointer().toString(), parser.getString());
                }
            }
        }
        return values;
    }

    @Test
    void lamportDrawsTheirMessages() throws IOException {
        Path drawing = directory.resolve("drawing.svg");
        assertThat(run("lamport", stored(release.test()), "--operation", "17", "-o", drawing.toString()))
                .as(out.toString()).isZero();
        assertThat(drawing).content().contains("<svg", "Operation 17: ", "_ok");
    }

    @Test
    void serveShowsThem() throws IOException, InterruptedException {
        double knee = release.json("store/sweep/sample/sweep.json").at("/curves/0/steps/1/achieved").doubleValue();
        Thread serve = new Thread(() -> run("serve", "--port", "0"));
        serve.start();
        try {
            String announcement = Await.value("the server's address", out::toString, text -> text.endsWith("\n"));
            String url = announcement.strip().replaceFirst(".* at ", "");

            assertThat(get(url)).contains(release.test(), "2 of 2 done", "ours: " + Numbers.format(knee) + "/s",
                    "AddPathBenchmark.handlers1");
            assertThat(get(url + "test/" + release.test()))
                    .contains("<strong>valid</strong>", release.expected("test.rate") + " of 20 operations/s");
            assertThat(LiveLog.head(directory.resolve("store").resolve(release.test())).has("test")).isTrue();
            assertThat(LiveLog.samples(directory.resolve("store").resolve(release.test()))).isNotEmpty();
            assertThat(get(url + "store/" + release.test() + "/results.json")).contains("\"valid?\"");
        } finally {
            serve.interrupt();
            Await.end(serve);
        }
    }

    static String page(WebServer server, String path) throws IOException {
        return get(server.url() + path);
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
