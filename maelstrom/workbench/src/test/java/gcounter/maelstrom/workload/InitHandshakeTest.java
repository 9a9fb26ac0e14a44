package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Message;
import gcounter.services.message.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class InitHandshakeTest {
    private static final long LIMIT = TimeUnit.SECONDS.toNanos(10);

    private final FakeNodes nodes = new FakeNodes(3);
    private final ClientRegistry names = new ClientRegistry();
    private final List<String> failures = new ArrayList<>();
    private boolean working;
    private String line;
    private final InitHandshake handshake = new InitHandshake(nodes.names, nodes.requests, names, LIMIT,
            node -> working, node -> line, (node, what) -> failures.add(node + " " + what));

    private void answer(int client, String type, long now) {
        Message message = new Message("n" + client, "c" + client, type,
                ("{\"type\":\"" + type + "\"}").getBytes(StandardCharsets.UTF_8));
        handshake.receive(new Reply(client, 1, type, Reply.NONE, false, 0, 0), message, now);
    }

    @Test
    void sendsInitToAllAndWaitsForAll() {
        handshake.begin(0);
        for (int node = 0; node < 3; node++) {
            JsonNode init = nodes.take(node).get(0);
            assertThat(init.path("src").asString()).isEqualTo("c" + node);
            assertThat(init.path("body").path("node_id").asString()).isEqualTo("n" + node);
            assertThat(handshake.isComplete()).isFalse();
            answer(node, "init_ok", 1);
            answer(node, "init_ok", 1);
        }
        assertThat(handshake.isComplete()).isTrue();
        handshake.doWork(LIMIT * 2);
        assertThat(failures).isEmpty();
        assertThat(names.add(0, 0).number).isEqualTo(3);
        assertThat(handshake.deadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void failsWhenNobodyAnswersInTime() {
        handshake.begin(0);
        answer(0, "init_ok", LIMIT - 1);
        handshake.doWork(2 * LIMIT - 2);
        assertThat(failures).isEmpty();
        assertThat(handshake.deadline()).isEqualTo(2 * LIMIT - 1);
        handshake.doWork(2 * LIMIT - 1);
        assertThat(failures).singleElement().asString().startsWith("1 did not answer init within 10 s. ");
    }

    @Test
    void failsAtAnyOtherAnswer() {
        handshake.begin(0);
        answer(1, "error", 1);
        assertThat(failures).singleElement().asString().startsWith("1 ").contains("error", "init_ok");
    }

    @Test
    void aRestartedNodeIsGreetedByItselfByAnotherClient() {
        handshake.begin(0);
        for (int node = 0; node < 3; node++) {
            answer(node, "init_ok", 1);
        }
        nodes.take(1);
        handshake.begin(1, 5);
        assertThat(nodes.take(1).get(0).path("src").asString()).isEqualTo("c3");
        assertThat(nodes.take(0)).hasSize(1);
        assertThat(handshake.isComplete()).isFalse();
        assertThat(handshake.awaits(1)).isFalse();
        assertThat(handshake.awaits(3)).isTrue();
        handshake.doWork(4 + LIMIT);
        assertThat(failures).isEmpty();
        handshake.doWork(5 + LIMIT);
        assertThat(failures).singleElement().asString().startsWith("1 did not answer init within 10 s. ");
    }

    @Test
    void aNodeThatIsKilledAgainIsNotWaitedFor() {
        handshake.begin(1, 5);
        handshake.forget(1);
        assertThat(handshake.isComplete()).isTrue();
        handshake.doWork(5 + LIMIT);
        assertThat(failures).isEmpty();
        assertThat(handshake.deadline()).isEqualTo(Long.MAX_VALUE);
        handshake.begin(1, 50 + LIMIT);
        answer(0, "init_ok", 51 + LIMIT);
        assertThat(handshake.isComplete()).isFalse();
        answer(1, "init_ok", 52 + LIMIT);
        assertThat(handshake.isComplete()).isTrue();
    }

    @Test
    void whileANodeIsPausedItsTimeStandsStill() {
        handshake.begin(1, 0);
        handshake.hold(1);
        handshake.doWork(3 * LIMIT);
        assertThat(failures).isEmpty();
        handshake.release(1, 3 * LIMIT);
        assertThat(handshake.deadline()).isEqualTo(4 * LIMIT);
        handshake.release(2, 3 * LIMIT);
        handshake.doWork(4 * LIMIT);
        assertThat(failures).singleElement().asString().startsWith("1 did not answer init within 10 s. ");
    }

    @Test
    void givesMoreTimeToANodeThatUsesAProcessor() {
        handshake.begin(1, 0);
        working = true;
        handshake.doWork(LIMIT);
        assertThat(failures).isEmpty();
        assertThat(handshake.deadline()).isGreaterThan(LIMIT);
        working = false;
        handshake.doWork(handshake.deadline());
        assertThat(failures).hasSize(1);
    }

    @Test
    void explainsTheSilenceByWhatTheNodePrinted() {
        handshake.begin(1, 0);
        handshake.doWork(LIMIT);
        line = "{\"src\":\"n1\"";
        handshake.doWork(LIMIT);
        line = "";
        handshake.doWork(LIMIT);
        Message message = new Message("n1", "c0", "init_ok", "{\"type\":\"init_ok\"}".getBytes(StandardCharsets.UTF_8));
        handshake.receive(new Reply(0, Reply.NONE, "init_ok", Reply.NONE, false, 0, 0), message, 1);
        handshake.doWork(LIMIT);
        assertThat(failures).hasSize(4);
        assertThat(failures.get(0)).contains("has printed nothing", "flush stdout");
        assertThat(failures.get(1)).contains("without a line feed at its end", "{\"src\":\"n1\"");
        assertThat(failures.get(2)).contains("reached the sender of init", "{\"type\":\"init_ok\",\"in_reply_to\":1}");
        assertThat(failures.get(3)).contains("It sent {\"type\":\"init_ok\"}, whose in_reply_to is not");
    }
}
