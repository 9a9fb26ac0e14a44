package gcounter.maelstrom.cause;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.ByteSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLogsTest {
    private static final String ROUTINE = "Received {\"type\":\"error\",\"text\":\"KeyError\"}\n".repeat(1000);
    private static final String TRACEBACK = """
            Traceback (most recent call last):
              File "threading.py", line 975, in run
                self._target()
              File "node.py", line 23, in spread
                totals["n3"]
                ~~~~~~^^^^^^
            KeyError: 'n3'
            """;

    private static List<String> lines(String first, String second, String stopped) {
        return new NodeLogs(ImmutableMap.of("n0", ByteSource.wrap(first.getBytes(UTF_8)),
                "n1", ByteSource.wrap(second.getBytes(UTF_8))), stopped, 8).lines();
    }

    @Test
    void showsNothingOfNodesThatLogTheirMessages() {
        assertThat(lines(ROUTINE, ROUTINE, null)).isEmpty();
    }

    @Test
    void findsATracebackInTheMiddleOfAnyLog() {
        assertThat(lines(ROUTINE, ROUTINE + TRACEBACK + ROUTINE, null)).containsExactly("Errors in node-logs/:",
                "  n1:   File \"node.py\", line 23, in spread", "  n1:     totals[\"n3\"]", "  n1:     ~~~~~~^^^^^^",
                "  n1: KeyError: 'n3'");
    }

    @Test
    void showsTheFirstFramesAfterAnError() {
        String log = "java.lang.IllegalStateException: no\n\tat a\n\tat b\n\tat c\n\tat d\n";

        assertThat(lines(log + ROUTINE, "", null)).containsExactly("Errors in node-logs/:",
                "  n0: java.lang.IllegalStateException: no", "  n0:  at a", "  n0:  at b", "  n0:  at c");
    }

    @Test
    void findsAnErrorThatQuotesAMessage() {
        String error = "TypeError: nothing waits for {\"type\":\"cas_ok\"}";

        assertThat(lines(error + "\n" + ROUTINE, "", null)).endsWith("  n0: " + error);
    }

    @Test
    void findsErrorsAsGoProgramsLogThem() {
        String log = "gossip failed: context deadline exceeded\n{'type': 'error'}\nerror sending gossip\n";

        assertThat(lines(log, "", null)).containsExactly("Errors in node-logs/:",
                "  n0: gossip failed: context deadline exceeded", "  n0: error sending gossip");
    }

    private static String goError(int bytes, String text) {
        return "12:00:00 Exception handling maelstrom.Message{Src:\"n1\", Body:json.RawMessage{0x7b"
                + ", 0x22".repeat(bytes) + "}}:\n" + text + "\n";
    }

    @Test
    void showsEachTextOfTheGoLibraryOnceAndWithoutTheBytes() {
        String log = goError(10, "totals differ") + ROUTINE + goError(100_000, "totals differ")
                + goError(10, "unknown peer n7") + goError(20, "totals differ");
        String heading = "  n0: 12:00:00 Exception handling maelstrom.Message{Src:\"n1\", Body:json.RawMessage{…}}:";

        assertThat(lines(log, "", null)).containsExactly("Errors in node-logs/:",
                heading, "  n0: unknown peer n7", heading, "  n0: totals differ");
    }

    @Test
    void theTextsOfOneErrorHideNoRarerOne() {
        String log = goError(10, "timeout") + goError(10, "no such key") + goError(10, "deadline exceeded");

        assertThat(lines(log + "error: the total fell\n", "", null))
                .startsWith("Errors in node-logs/:", "  n0: error: the total fell");
    }

    @Test
    void otherHexadecimalNumbersStay() {
        String error = "error: []uint64{0x1, 0x5} != []uint64{0x1, 0x7}";

        assertThat(lines(error, "", null)).endsWith("  n0: " + error);
    }

    @Test
    void anErrorOfTwoLinesKeepsItsFramesDespiteColoursAndCarriageReturns() {
        String log = "\u001b[31mhandler failed:\u001b[0m\r\nno such key\n\tat a\n\tat b\n\tat c\n\tat d\n";

        assertThat(lines(log, "", null)).containsExactly("Errors in node-logs/:",
                "  n0: handler failed:", "  n0: no such key", "  n0:  at a", "  n0:  at b", "  n0:  at c");
    }

    @Test
    void anErrorWithAnEmptyTextStandsAloneAndHidesNoOther() {
        String log = """
                Sync failed:\s
                Received init
                Sync failed: \r
                Received read
                Sync failed:\s
                Received add
                """ + "Add failed: KeyError\n".repeat(9);

        assertThat(lines(log, "", null))
                .containsExactly("Errors in node-logs/:", "  n0: Sync failed:", "  n0: Add failed: KeyError");
    }

    @Test
    void theTextOfAnErrorIsNoErrorOfItsOwn() {
        assertThat(lines(goError(10, "cas failed") + ROUTINE, "", null)).hasSize(3).endsWith("  n0: cas failed");
    }

    @Test
    void anErrorOfTwoLinesIsLeftOutOnlyIfTheEndOfTheLogHasBoth() {
        String log = goError(10, "unknown peer") + ROUTINE + goError(10, "totals differ");

        assertThat(lines(log, "", "n0")).contains("  n0: unknown peer").endsWith("  totals differ")
                .doesNotContain("  n0: totals differ");
    }

    @Test
    void showsTheTextOfAPanicInRust() {
        String log = "thread 'main' panicked at src/main.rs:9:5:\nno such key\nnote: run with a backtrace\n";

        assertThat(lines(log, "", null)).containsExactly("Errors in node-logs/:",
                "  n0: thread 'main' panicked at src/main.rs:9:5:", "  n0: no such key");
    }

    @Test
    void neitherATracebackNorAnotherLogIsTheTextOfAnError() {
        assertThat(lines("Exception in thread spread:\n" + TRACEBACK, "", null))
                .containsSequence("  n0: Exception in thread spread:", "  n0:   File \"node.py\", line 23, in spread")
                .endsWith("  n0: KeyError: 'n3'").hasSize(6);
        assertThat(lines("failed:\n  why\nstarted\n", "", null)).endsWith("  n0: failed:", "  n0:   why");
        assertThat(lines("failed:\n", "started\n", null)).containsExactly("Errors in node-logs/:", "  n0: failed:");
    }

    @Test
    void prefersARareErrorToRoutineOnes() {
        StringBuilder routine = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            for (String call : List.of("read", "write", "cas")) {
                routine.append("12:00:0").append(i).append(' ').append(call).append(" error: timeout\n");
            }
        }

        assertThat(lines(routine.toString(), routine + "panic: nil map\n" + routine, null))
                .containsExactly("Errors in node-logs/:", "  n1: panic: nil map", "  n0: 12:00:00 read error: timeout",
                        "  n0: 12:00:00 write error: timeout");
    }

    @Test
    void showsALongErrorWithARunningNumberOnce() {
        String rest = " failed on its way from the dispatcher to a worker".repeat(5) + ": QuotaError\n";

        assertThat(lines("job 9" + rest + "job 10" + rest, "job 100" + rest, null)).hasSize(2).last().asString()
                .startsWith("  n0: job 9 failed").endsWith("QuotaError");
    }

    @Test
    void showsTheEndOfAStoppedNodeAndItsErrorOnce() {
        assertThat(lines(TRACEBACK, ROUTINE + TRACEBACK, "n1"))
                .startsWith("The last lines of node-logs/n1.log when the test ended:")
                .containsOnlyOnce("  KeyError: 'n3'").hasSize(9);
    }
}
