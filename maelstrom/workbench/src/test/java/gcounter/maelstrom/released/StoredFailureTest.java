package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.store.MessageFile;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.web.WebServer;
import gcounter.testkit.Release;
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
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A failed test and a load of each release from e353ec9 on still open. That one was the first to store a cause. */
@ParameterizedClass
@EnumSource(value = Release.class, from = "E353EC9")
class StoredFailureTest {
    @Parameter
    private Release release;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private Path store;
    private String failed;
    private String load;
    private String wrongRead;

    @BeforeEach
    void copy() throws IOException {
        store = directory.resolve("store");
        release.copyStore(store);
        failed = release.expected("failure");
        load = release.expected("load");
        wrongRead = release.expected("failure.wrong-read");
    }

    private void run(Object... arguments) {
        String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(words);
        assertThat(status).as(out.toString()).isZero();
    }

    @Test
    void lamportDrawsTheCause() throws IOException {
        String newest = release.expected("failure.newest");
        run("lamport", store.resolve(failed), "--cause");
        assertThat(store.resolve(failed).resolve("lamport.svg")).content()
                .contains("the write it missed", "stale: the newest value is " + newest,
                        "read " + wrongRead + " is below " + newest);
    }

    @Test
    void lamportDrawsTheWrongReadWithItsEvidence() throws IOException {
        String reader = release.expected("failure.reader");
        run("lamport", store.resolve(failed), "--operation", wrongRead);
        assertThat(store.resolve(failed).resolve("lamport.svg")).content()
                .contains("Operation " + wrongRead + ": read by " + reader + ", ok", "the write it missed");
    }

    @Test
    void staleAnswersKeepTheNewestValue() throws IOException {
        int staleAnswers = Integer.parseInt(release.expected("failure.stale-answers"));
        List<TimedMessage> messages = MessageFile.read(store.resolve(failed).resolve("messages.jsonl"));
        assertThat(messages).extracting(TimedMessage::newest).filteredOn(Objects::nonNull).hasSize(staleAnswers)
                .last().hasToString(release.expected("failure.last-newest"));
    }

    @Test
    void compareShowsOnlyTheOptionsThatALoadHas() {
        run("compare", store.resolve(failed), store.resolve(load));
        assertThat(out.toString()).contains("not valid").containsPattern("time-limit +2 +1.5\n")
                .containsPattern("check-fresh +true +–\n").containsPattern("retry +– +true\n")
                .doesNotContain(Release.PASSWORD);
        assertThat(store.resolve("compare.html")).content().doesNotContain(Release.PASSWORD);
    }

    @Test
    void serveShowsThem() throws IOException {
        String rate = release.expected("failure.rate");
        try (WebServer server = new WebServer(store, new InetSocketAddress("localhost", 0), null)) {
            server.start();
            assertThat(StoredTestsTest.page(server, "test/" + failed))
                    .contains("stale.py", "<strong>not valid</strong>", rate + " of 15 operations/s");
            assertThat(StoredTestsTest.page(server, "test/" + load)).contains("counterd", "<strong>valid</strong>");
        }
    }
}
