package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.web.WebServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests and sweeps that the released version stored still open. */
@ParameterizedClass
@CsvSource({"B89B819,116,22.3", "CA01803,174,18.7", "R20E1B48,220,20"})
class StoredTestsTest {
    @Parameter(0)
    private Release release;
    @Parameter(1)
    private String testLatency;
    @Parameter(2)
    private String testRate;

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
    void compareReadsThem() {
        assertThat(run("compare", stored(release.test), stored("sweep/sample/001-ours-50-1/store/latest"))).isZero();
        assertThat(out.toString()).contains("p99", testLatency).doesNotContain("Exception");
    }

    @Test
    void lamportDrawsTheirMessages() {
        Path drawing = directory.resolve("drawing.svg");
        assertThat(run("lamport", stored(release.test), "--operation", "17", "-o", drawing.toString()))
                .as(out.toString()).isZero();
        assertThat(drawing).content().contains("<svg", "Operation 17: ", "_ok");
    }

    @Test
    void serveShowsThem() throws IOException {
        try (WebServer server = new WebServer(directory.resolve("store"), new InetSocketAddress("localhost", 0),
                null)) {
            server.start();
            assertThat(page(server, ""))
                    .contains(release.test, "2 of 2 done", "ours: 100/s", "AddPathBenchmark.handlers1");
            assertThat(page(server, "test/" + release.test))
                    .contains("<strong>valid</strong>", testRate + " of 20 operations/s");
            assertThat(page(server, "stream/" + release.test)).contains("data: {", "event: end");
            assertThat(page(server, "store/" + release.test + "/results.json")).contains("\"valid?\"");
        }
    }

    private static String page(WebServer server, String path) throws IOException {
        try (InputStream in = URI.create(server.url() + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
