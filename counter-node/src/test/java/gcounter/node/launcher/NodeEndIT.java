package gcounter.node.launcher;

import static gcounter.node.launcher.LaunchedNode.INIT;
import static gcounter.node.launcher.LaunchedNode.LAUNCHER;
import static gcounter.node.launcher.LaunchedNode.command;
import static gcounter.node.launcher.LaunchedNode.message;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests how a node's process ends: its last replies, its exit status, and its last line on stderr. */
@Execution(ExecutionMode.CONCURRENT)
class NodeEndIT {
    private static final String ADD = message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2");
    /** Gets a long reply, and needs no store. */
    private static final String UNKNOWN = message("c1", "\"type\":\"unknown\",\"msg_id\":2");
    /** So many of them fit into the pipe of stdin, and their replies do not fit into that of stdout. */
    private static final int TOO_MANY_FOR_STDOUT = 600;

    @TempDir
    Path dir;

    @Test
    void endsWithItsInput() throws Exception {
        try (LaunchedNode node = launch()) {
            node.send(INIT, ADD);
            node.closeStdin();
            assertThat(node.next().get("type").stringValue()).isEqualTo("init_ok");
            assertThat(node.next("error").get("in_reply_to").intValue()).as("nobody can confirm it").isEqualTo(2);
            assertThat(node.stdout()).as("the error is the last message").isEmpty();
            assertThat(Await.exit(node.process)).isZero();
        }
    }

    @Test
    void endsOnSigterm() throws Exception {
        try (LaunchedNode node = launch()) {
            node.send(INIT);
            node.next("init_ok");
            node.terminate();
            assertThat(Await.exit(node.process)).isEqualTo(143);
            assertThat(node.stderr()).isEmpty();
        }
    }

    @Test
    void accountsForEveryBadLineBeforeItEnds() throws Exception {
        try (LaunchedNode node = launch()) {
            node.send(Collections.nCopies(50, "nonsense").toArray(String[]::new));
            node.closeStdin();
            assertThat(Await.exit(node.process)).isZero();
            assertThat(node.stderr().lines().mapToInt(NodeEndIT::badLines).sum()).isEqualTo(50);
        }
    }

    /** How many bad lines this line on stderr stands for. */
    private static int badLines(String warning) {
        return warning.endsWith("left out") ? Integer.parseInt(warning.replaceAll("\\D", "")) : 1;
    }

    /** Node and {@code cat} share one position in the file, so the rest shows how much the node has read. */
    @Test
    void answersAllThatItHasReadOnSigterm() throws Exception {
        int requests = 100_000;
        Path input = Files.writeString(dir.resolve("input"), INIT + "\n" + (UNKNOWN + "\n").repeat(requests));
        ProcessBuilder command = command(dir, Path.of("sh"), "-c", "\"$0\"; cat >rest", LAUNCHER.toString());
        try (LaunchedNode shell = new LaunchedNode(command.redirectInput(input.toFile()))) {
            shell.next("init_ok");
            shell.process.children().forEach(ProcessHandle::destroy);
            int answered = 0;
            for (String line = shell.out.readLine(); line != null; line = shell.out.readLine()) {
                if (line.contains("\"code\":10") && ++answered % 50 == 0) {
                    Thread.sleep(1); // so that the input outlasts the node
                }
            }
            Await.exit(shell.process);
            int unread = Files.readAllLines(dir.resolve("rest")).size();
            assertThat(unread).isPositive();
            assertThat(answered).isEqualTo(requests - unread);
            assertThat(shell.stderr()).isEmpty();
        }
    }

    @Test
    void stopsLoudlyWhenItsSlotIsClaimedByAnother() throws Exception {
        try (LaunchedNode node = launch()) {
            node.send(INIT);
            node.confirmCas();
            node.send(ADD);
            stealSlot(node, node.next("cas"));
            assertThat(node.next("error").get("code").intValue()).isEqualTo(13);
            assertThat(Await.exit(node.process)).isEqualTo(1);
            assertThat(node.stderr()).hasLineCount(1).contains("another process has claimed");
        }
    }

    /** The errors for the waiting adds do not fit into the pipe. The failure has closed stdin before it ends. */
    @Test
    void endsAfterAFailureAlthoughItsLastRepliesStayUnread() throws Exception {
        try (LaunchedNode node = launch("--slots", "1")) {
            node.send(INIT);
            node.confirmCas();
            node.send(ADD);
            JsonNode commit = node.next("cas");
            node.send(Collections.nCopies(2 * TOO_MANY_FOR_STDOUT, ADD.replace(":3,", ":0,")).toArray(String[]::new));
            stealSlot(node, commit);
            node.next("error");
            node.closeStdin();
            assertThat(Await.exit(node.process)).isEqualTo(1);
            assertThat(node.stderr()).contains("stdout was not read to its end", "requests got no reply");
        }
    }

    @Test
    void countsTheRepliesOfAFailedWriteAsLost() throws Exception {
        try (LaunchedNode node = launch()) {
            node.out.close();
            node.send(INIT);
            assertThat(Await.exit(node.process)).isEqualTo(1);
            assertThat(node.stderr()).hasLineCount(1).startsWith("counter: stdout can't be written: ")
                    .endsWith("; up to 1 of 1 requests got no reply\n");
        }
    }

    /** The handler runs no turn, so it reaches the end of stdin while the write blocks. */
    @Test
    void reportsUnreadRepliesAtTheEndOfItsInput() throws Exception {
        try (LaunchedNode node = launch("--flusher", "thread")) {
            fillStdout(node);
            assertThat(Await.exit(node.process)).isEqualTo(1);
            assertThat(node.stderr()).matches(
                    "counter: stdout was not read to its end within 5 s; up to \\d+ of 601 requests got no reply\n");
        }
    }

    /** The handler may be blocked in its turn, and then does not see the end of stdin. */
    @Test
    void reportsUnreadRepliesOnSigterm() throws Exception {
        try (LaunchedNode node = launch()) {
            fillStdout(node);
            node.terminate();
            assertThat(Await.exit(node.process)).isIn(1, 143);
            assertThat(node.stderr()).contains("stdout was not read to its end", "requests got no reply");
        }
    }

    /** {@code head} fills the pipe of stderr, and keeps it full. */
    @ParameterizedTest
    @CsvSource({"end of input, 0", "SIGTERM, 143", "failure, 1"})
    void answersAndEndsAlthoughNobodyReadsStderr(String end, int status) throws Exception {
        String script = "head -c 2000000 /dev/zero >&2 & exec \"$0\" --stats 1";
        try (LaunchedNode node = new LaunchedNode(command(dir, Path.of("sh"), "-c", script, LAUNCHER.toString()))) {
            node.send(INIT.replace("]", ",\"n1\"]"), "nonsense");
            node.confirmCas();
            node.next("read"); // a look-up, which is due after the first line of figures
            node.send(message("c1", "\"type\":\"read\",\"msg_id\":2"));
            node.next("read_ok");
            switch (end) {
                case "end of input" -> node.closeStdin();
                case "SIGTERM" -> node.terminate();
                default -> node.out.close(); // the node repeats its look-up, and that write fails
            }
            assertThat(Await.exit(node.process)).isEqualTo(status);
        }
    }

    /** The node's commit fails, and its read finds another owner. */
    private static void stealSlot(LaunchedNode node, JsonNode commit) throws IOException {
        node.answer(commit, "\"type\":\"error\",\"code\":22");
        node.answer(node.next("read"), "\"type\":\"read_ok\",\"value\":{\"owner\":\"thief\",\"total\":0}");
    }

    private static void fillStdout(LaunchedNode node) throws IOException {
        node.send(INIT);
        node.next("init_ok");
        node.send(Collections.nCopies(TOO_MANY_FOR_STDOUT, UNKNOWN).toArray(String[]::new));
        node.closeStdin();
        Await.value("replies from the last batch", node.process.getInputStream()::available, bytes -> bytes > 45_000);
    }

    private LaunchedNode launch(String... arguments) throws IOException {
        return new LaunchedNode(command(dir, LAUNCHER, arguments));
    }
}
