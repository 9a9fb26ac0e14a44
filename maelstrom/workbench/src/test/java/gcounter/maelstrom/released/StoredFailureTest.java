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
import org.junit.jupiter.params.provider.CsvSource;

/** A failed test and a load of each release from e353ec9 on still open. That one was the first to store a cause. */
@ParameterizedClass
@CsvSource({"E353EC9,g-counter/20261225T234511.720Z,load/20261225T234524.436Z,32,c3 at n1,34,7,34,15.5",
    "E64FC9B,g-counter/20261226T051639.294Z,load/20261226T051828.103Z,35,c3 at n1,22,10,22,17",
    "FD948D07,g-counter/20261227T002912.110Z,load/20261227T003235.734Z,8,c2 at n0,5,5,16,14",
    "ACE35CF0,g-counter/20261228T120001.215Z,load/20261228T120007.598Z,35,c3 at n1,16,3,16,17",
    "R31078F5F,g-counter/20261230T050847.487Z,load/20261230T050903.371Z,9,c3 at n1,3,2,7,15.5",
    "R3BC13F3F,g-counter/20261231T022130.035Z,load/20261231T022215.510Z,6,c2 at n0,2,1,2,15.5"})
class StoredFailureTest {
    @Parameter(0)
    private Release release;
    @Parameter(1)
    private String failed;
    @Parameter(2)
    private String load;
    @Parameter(3)
    private int wrongRead;
    @Parameter(4)
    private String reader;
    @Parameter(5)
    private String newest;
    @Parameter(6)
    private int staleAnswers;
    @Parameter(7)
    private String lastNewest;
    @Parameter(8)
    private String rate;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private Path store;

    @BeforeEach
    void copy() throws IOException {
        store = directory.resolve("store");
        release.copyStore(store);
    }

    private void run(Object... arguments) {
        String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(words);
        assertThat(status).as(out.toString()).isZero();
    }

    @Test
    void lamportDrawsTheCause() {
        run("lamport", store.resolve(failed), "--cause");
        assertThat(store.resolve(failed).resolve("lamport.svg")).content()
                .contains("the write it missed", "stale: the newest value is " + newest,
                        "read " + wrongRead + " is below " + newest);
    }

    @Test
    void lamportDrawsTheWrongReadWithItsEvidence() {
        run("lamport", store.resolve(failed), "--operation", wrongRead);
        assertThat(store.resolve(failed).resolve("lamport.svg")).content()
                .contains("Operation " + wrongRead + ": read by " + reader + ", ok", "the write it missed");
    }

    @Test
    void staleAnswersKeepTheNewestValue() throws IOException {
        List<TimedMessage> messages = MessageFile.read(store.resolve(failed).resolve("messages.jsonl"));
        assertThat(messages).extracting(TimedMessage::newest).filteredOn(Objects::nonNull).hasSize(staleAnswers)
                .last().hasToString(lastNewest);
    }

    @Test
    void compareShowsOnlyTheOptionsThatALoadHas() {
        run("compare", store.resolve(failed), store.resolve(load));
        assertThat(out.toString()).contains("not valid").containsPattern("time-limit +2 +1.5\n")
                .containsPattern("check-fresh +true +–\n").containsPattern("retry +– +true\n");
    }

    @Test
    void serveShowsThem() throws IOException {
        try (WebServer server = new WebServer(store, new InetSocketAddress("localhost", 0), null)) {
            server.start();
            assertThat(StoredTestsTest.page(server, "test/" + failed))
                    .contains("stale.py", "<strong>not valid</strong>", rate + " of 15 operations/s");
            assertThat(StoredTestsTest.page(server, "test/" + load)).contains("counterd", "<strong>valid</strong>");
        }
    }
}
