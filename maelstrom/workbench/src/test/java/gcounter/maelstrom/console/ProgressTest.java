package gcounter.maelstrom.console;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

class ProgressTest {
    private static final ProgressSnapshot SNAPSHOT = new ProgressSnapshot("", 3, 12, 1400, 2, 3,
            new ProgressSnapshot.Pace(480.4, 0.456, 12.34, Arrays.asList(0L, null)), "partition majority");

    @TempDir
    private Path directory;

    private final StringWriter text = new StringWriter();

    private Console console(int columns) {
        return new Console(new PrintWriter(text), columns);
    }

    /** Closes the progress thread after it has taken this many snapshots. */
    private void progress(int columns, int snapshots) throws Exception {
        CountDownLatch asked = new CountDownLatch(snapshots);
        try (LiveFile file = new LiveFile(directory, "x", JsonNodeFactory.instance.objectNode());
             Progress progress = new Progress(console(columns), file, () -> {
                 asked.countDown();
                 return SNAPSHOT;
             })) {
            assertThat(asked.await(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
            assertThat(progress).isNotNull();
        }
    }

    @Test
    void aPipeGetsPlainLines() {
        console(0).show(SNAPSHOT);
        assertThat(text.toString().strip())
                .isEqualTo("3/12 s  480 op/s  p50 0.46  p99 12.3 ms  ok 1,400  fail 2  info 3  [partition majority]");
    }

    @Test
    void aTerminalGetsABarThatIsRedrawn() throws Exception {
        progress(140, 2);
        assertThat(text.toString())
                .contains("\r\u001b[K3/12 s [#####---------------] 480 op/s  p50 0.46  p99 12.3 ms  ok 1,400");
        assertThat(text.toString()).endsWith(System.lineSeparator());
    }

    @Test
    void theBarFitsItsTerminal() {
        console(40).show(SNAPSHOT);
        for (String line : text.toString().split("\r\u001b\\[K|\\R")) {
            assertThat(line).hasSizeLessThan(40);
        }
    }

    @Test
    void theSummaryOmitsAbsentFigures() {
        ProgressSnapshot snapshot = new ProgressSnapshot("recovering", 11, 12, 5, 0, 0, ProgressSnapshot.Pace.NONE, "");
        assertThat(snapshot.summary()).isEqualTo("recovering  0 op/s  ok 5");
    }

    @Test
    void aTestThatOutlastsItsPlanIsNotBeyondItsEnd() {
        ProgressSnapshot late = new ProgressSnapshot("finishing", 15, 9, 5, 0, 0, ProgressSnapshot.Pace.NONE, "");

        assertThat(late.line().strip()).startsWith("15/15 s");
    }

    @Test
    void linesGoAboveTheBar() {
        Console console = console(140);
        console.show(SNAPSHOT);
        console.line("hello");
        assertThat(text.toString()).contains("\r\u001b[Khello" + System.lineSeparator() + "3/12 s [#");
    }

    @Test
    void writesTheProgressToTheLiveFile() throws Exception {
        progress(0, 2);
        assertThat(directory.resolve(LiveFile.NAME)).content().startsWith("""
                {"command":"x","test":{}}
                {"seconds":3.0,"total":12.0,"phase":"","ok":1400,"fail":2,"info":3,"rate":480,"p50":0.456,"p99":12.34,\
                "lags":[0,null],"faults":"partition majority",\
                "text":"3/12 s  480 op/s  p50 0.46  p99 12.3 ms  ok 1,400  fail 2  info 3  [partition majority]"}
                """).endsWith("{\"end\":\"\"}\n");
    }

    @Test
    void progressThatIsNotDueYetIsNotAwaited() throws Exception {
        progress(0, 0);
        assertThat(text.toString()).isEmpty();
    }
}
