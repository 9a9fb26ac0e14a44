package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.report.lamport.MessageFile;
import gcounter.maelstrom.report.lamport.TimedMessage;
import gcounter.maelstrom.web.WebServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failed test and a load of e353ec9 still open. That release was the first to store a cause. */
class StoredFailureTest {
    private static final String FAILED = "g-counter/20261225T234511.720Z";
    private static final String LOAD = "load/20261225T234524.436Z";

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private Path store;

    @BeforeEach
    void copy() throws IOException {
        store = directory.resolve("store");
        Release.E353EC9.copyStore(store);
    }

    private void run(Object... arguments) {
        String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(words);
        assertThat(status).as(out.toString()).isZero();
    }

    @Test
    void lamportDrawsTheCause() {
        run("lamport", store.resolve(FAILED), "--cause");
        assertThat(store.resolve(FAILED).resolve("lamport.svg")).content()
                .contains("the write it missed", "stale: the newest value is 34", "read 32 is below 34");
    }

    @Test
    void lamportDrawsTheWrongReadWithItsEvidence() {
        run("lamport", store.resolve(FAILED), "--operation", 32);
        assertThat(store.resolve(FAILED).resolve("lamport.svg")).content()
                .contains("Operation 32: read by c3 at n1, ok", "the write it missed");
    }

    @Test
    void staleAnswersKeepTheNewestValue() throws IOException {
        List<TimedMessage> messages = MessageFile.read(store.resolve(FAILED).resolve("messages.jsonl"));
        assertThat(messages).extracting(TimedMessage::newest).filteredOn(Objects::nonNull).hasSize(7)
                .last().hasToString("34");
    }

    @Test
    void compareShowsOnlyTheOptionsThatALoadHas() {
        run("compare", store.resolve(FAILED), store.resolve(LOAD));
        assertThat(out.toString()).contains("not valid").containsPattern("time-limit +2 +1.5\n")
                .containsPattern("check-fresh +true +–\n").containsPattern("retry +– +true\n");
    }

    @Test
    void serveShowsThem() throws IOException {
        try (WebServer server = new WebServer(store, new InetSocketAddress("localhost", 0), null)) {
            server.start();
            assertThat(StoredTestsTest.page(server, "test/" + FAILED))
                    .contains("stale.py", "<strong>not valid</strong>", "15.5 of 15 operations/s");
            assertThat(StoredTestsTest.page(server, "test/" + LOAD)).contains("counterd", "<strong>valid</strong>");
        }
    }
}
