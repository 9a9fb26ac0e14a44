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

/** The tests and sweeps that the released version stored still open. */
class StoredTestsTest {
    private static final String TEST = "g-counter/20261217T224213.567Z";

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void copy() throws IOException {
        Released.copyStore(directory.resolve("store"));
    }

    private int run(String... args) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(args);
    }

    private String stored(String path) {
        return directory.resolve("store").resolve(path).toString();
    }

    @Test
    void compareReadsThem() {
        assertThat(run("compare", stored(TEST), stored("sweep/sample/001-ours-50-1/store/latest"))).isZero();
        assertThat(out.toString()).contains("p99", "116").doesNotContain("Exception");
    }

    @Test
    void lamportDrawsTheirMessages() {
        Path drawing = directory.resolve("drawing.svg");
        assertThat(run("lamport", stored(TEST), "--operation", "17", "-o", drawing.toString())).as(out.toString())
                .isZero();
        assertThat(drawing).content().contains("<svg", "add");
    }

    @Test
    void serveShowsThem() throws IOException {
        try (WebServer server = new WebServer(directory.resolve("store"), new InetSocketAddress("localhost", 0),
                null)) {
            server.start();
            assertThat(page(server, "")).contains(TEST, "2 of 2 done", "ours: 100/s", "AddPathBenchmark.handlers1");
            assertThat(page(server, "test/" + TEST)).contains("<strong>valid</strong>", "22.3 of 20 operations/s");
            assertThat(page(server, "stream/" + TEST)).contains("data: {", "event: end");
            assertThat(page(server, "store/" + TEST + "/results.json")).contains("\"valid?\"");
        }
    }

    private static String page(WebServer server, String path) throws IOException {
        try (InputStream in = URI.create(server.url() + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
