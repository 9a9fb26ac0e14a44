package gcounter.node.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node's memory stays bounded if nobody reads its output, or if the store is silent. */
@Execution(ExecutionMode.CONCURRENT)
class BackPressureIT {
    private static final int REQUESTS = 500_000;
    private static final int ADDS = 300_000;
    private static final String INIT = "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
            + "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}";

    private Process node;
    private OutputStream in;
    private BufferedReader out;

    @AfterEach
    void end() {
        node.destroyForcibly();
    }

    @Test
    void stopsReadingUntilItsOutputIsRead() throws Exception {
        start("");
        AtomicLong written = new AtomicLong();
        Thread writer = new Thread(() -> flood("\"type\":\"read\"", REQUESTS, written));
        writer.start();
        long before;
        do {
            before = written.get();
            Thread.sleep(1_000);
        } while (written.get() > before || before < 1_000);
        assertThat(before).as("requests taken while nobody reads the replies").isLessThan(REQUESTS / 2L);
        if (Needs.isLinux()) {
            assertThat(residentMiB()).isLessThan(200);
        }

        long replies = 0;
        while (replies < REQUESTS) {
            assertThat(out.readLine()).contains("\"type\":\"read_ok\"");
            replies++;
        }
        Await.end(writer);
    }

    /**
     * The replies do not fit into their pipe, so the node reaches the end of its input only if the handler goes on
     * reading. The input is a file, because a pipe may return a short read at any time, after which the handler runs
     * the turn and may block. With {@code --max-waiting 1}, the node rejects the reads at once, and needs no store.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Thorough
    void takesLargeReadsBeforeItsOutputIsRead(int processors, @TempDir Path directory) throws Exception {
        String read = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"read\",\"msg_id\":2}}\n";
        Path input = Files.writeString(directory.resolve("input"), INIT + "\n" + read.repeat(5_000));

        node = launcher("-XX:ActiveProcessorCount=" + processors, "--max-waiting", "1")
                .redirectInput(input.toFile())
                .start();

        assertThat(Await.exit(node)).isEqualTo(1);
        assertThat(node.errorReader(UTF_8).lines()).anyMatch(line -> line.contains("of 5001 requests got no reply"));
    }

    /** The error replies together are larger than the heap, and all fall due while nobody reads the output. */
    @Test
    void goesOnAfterManyAddsHaveWaitedForTheStoreInVain() throws Exception {
        start("-Xmx48m", "--max-waiting", Integer.toString(ADDS));
        // On separate threads, because the node stops reading while nobody reads its output.
        new Thread(() -> flood("\"type\":\"add\",\"delta\":1", ADDS, new AtomicLong())).start();
        Thread.sleep(4_700);
        awaitLine("\"type\":\"error\",\"code\":0");
        // Many requests, because one that has waited too long gets no reply.
        new Thread(() -> flood("\"type\":\"read\"", REQUESTS, new AtomicLong())).start();
        awaitLine("\"type\":\"read_ok\"");
    }

    private void awaitLine(String part) throws IOException {
        String line;
        do {
            line = out.readLine();
            assertThat(line).as("the line before the output's end").isNotNull();
        } while (!line.contains(part));
    }

    /** Starts a node and lets it claim its slot. */
    private void start(String jvmOption, String... options) throws IOException {
        node = launcher(jvmOption, options).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        in = node.getOutputStream();
        out = node.inputReader(UTF_8);
        send(INIT);
        out.readLine();
        String claim = out.readLine();
        String id = claim.substring(claim.indexOf("\"msg_id\":") + 9, claim.indexOf("}}"));
        send("{\"src\":\"seq-kv\",\"dest\":\"n0\",\"body\":{\"type\":\"cas_ok\",\"in_reply_to\":" + id + "}}");
    }

    private static ProcessBuilder launcher(String jvmOption, String... options) {
        List<String> command = new ArrayList<>(List.of(Repository.path("maelstrom/counter").toString()));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("COUNTER_JAVA_OPTS", jvmOption);
        return builder;
    }

    private void flood(String body, int requests, AtomicLong written) {
        try {
            for (int i = 0; i < requests; i++) {
                in.write(("{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{" + body + ",\"msg_id\":" + i + "}}\n")
                        .getBytes(UTF_8));
                written.incrementAndGet();
            }
            in.flush();
        } catch (IOException e) {
            // The node is gone: the test is over, or sees the end of the output.
        }
    }

    private long residentMiB() throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(node.pid()), "status"));
        String line = status.lines().filter(l -> l.startsWith("VmRSS:")).findFirst().orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024;
    }

    private void send(String line) throws IOException {
        in.write((line + "\n").getBytes(UTF_8));
        in.flush();
    }
}
