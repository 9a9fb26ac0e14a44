package gcounter.node.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.handler.Stdin;
import gcounter.testkit.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a rehearsal starts and ends. {@code RehearsedNodeTest} checks what a node does in it. */
class RehearsalTest {
    private static final int AN_HOUR = 3_600_000;
    private static final String READ = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"read\",\"msg_id\":2}}\n";

    private final AtomicInteger rehearsals = new AtomicInteger();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final CompletableFuture<String> heard = new CompletableFuture<>();

    @Test
    void runsOnceAndLeavesInitForTheRealInstance() throws IOException {
        assertThat(rehearse(init(3), AN_HOUR)).isEqualTo(init(3));
        assertThat(rehearsals).hasValue(1);
    }

    @Test
    void isTurnedOffByZero() throws IOException {
        assertThat(rehearse(init(3), 0)).isEqualTo(init(3));
        assertThat(rehearsals).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "nonsense\n", READ, "INIT" + READ, "INIT{\"src"})
    void isSkippedUnlessInitArrivesAlone(String pattern) throws IOException {
        String input = pattern.replace("INIT", init(1));
        assertThat(rehearse(input, AN_HOUR)).isEqualTo(input);
        assertThat(rehearsals).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"4, 1, true", "5, 1, false", "8, 2, true", "9, 2, false", "100, 1, false", "100, 32, true"})
    void isSkippedWithManyNodesForEachProcessor(int nodes, int processors, boolean expected) {
        assertThat(Rehearsal.isWorthwhile(init(nodes).getBytes(UTF_8), processors)).isEqualTo(expected);
    }

    @Test
    void endsAtItsTimeLimitAlthoughTheNodeStandsStill() throws IOException {
        Rehearsal.run(stdin(init(1)), 1, (in, out, clock) -> standStill(in), System.err);
        assertScriptWasCutOff();
    }

    @Test
    void endsWhenAnotherMessageArrives() throws IOException {
        PipedOutputStream client = new PipedOutputStream();
        Stdin stdin = new Stdin(new PipedInputStream(client));
        client.write(init(1).getBytes(UTF_8));
        Rehearsal.run(stdin, AN_HOUR, (in, out, clock) -> {
            client.write(READ.getBytes(UTF_8));
            standStill(in);
        }, System.err);
        assertScriptWasCutOff();
    }

    @Test
    void endsWhenTheNodeEnds() throws IOException {
        Stdin stdin = stdin(init(1));
        Rehearsal.run(stdin, AN_HOUR, (in, out, clock) -> {
            stdin.close();
            standStill(in);
        }, System.err);
        assertScriptWasCutOff();
        assertThat(stdin.read(new byte[1_000])).as("init still needs its reply").isEqualTo(init(1).length());
    }

    private void standStill(InputStream script) throws IOException {
        resumed.join();
        heard.complete(new String(script.readAllBytes(), UTF_8));
    }

    private void assertScriptWasCutOff() {
        resumed.complete(null);
        Await.until("the private instance's end", heard::isDone, () -> "it still reads");
        assertThat(heard.join()).contains("\"init\"").doesNotContain("\"add\"");
    }

    /** Returns what the real instance reads afterwards. */
    private String rehearse(String input, int millis) throws IOException {
        Stdin stdin = stdin(input);
        Rehearsal.run(stdin, millis, (in, out, clock) -> rehearsals.incrementAndGet(), System.err);
        return new String(stdin.readAllBytes(), UTF_8);
    }

    private static Stdin stdin(String input) {
        return new Stdin(new ByteArrayInputStream(input.getBytes(UTF_8)));
    }

    private static String init(int nodes) {
        return "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\","
                + "\"node_ids\":[" + String.join(",", Collections.nCopies(nodes, "\"n0\"")) + "]}}\n";
    }
}
