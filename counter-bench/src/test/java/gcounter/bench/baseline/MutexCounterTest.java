package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.intake.Event;
import gcounter.node.wire.Client;
import gcounter.node.wire.StreamOutbox;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The two sides of the ladder's step for group commit. */
class MutexCounterTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Client client = new Client("c1");

    @ParameterizedTest
    @CsvSource({"true, cas add_ok add_ok add_ok add_ok", "false, cas add_ok cas add_ok add_ok cas add_ok"})
    void anAddIsAcknowledgedAfterItsCommit(boolean hasGroups, String expected) throws IOException {
        MutexCounter counter = new MutexCounter(new StreamOutbox(output), hasGroups);
        counter.event(new Event.Init("n0", List.of("n0"), client, 0));
        messagesUntilIdle(counter);
        long messageId = 0;
        for (long delta : List.of(1, 0, 2, 3)) {
            counter.add(client, ++messageId, delta);
        }
        assertThat(String.join(" ", messagesUntilIdle(counter))).isEqualTo(expected);
    }

    @Test
    void anAddIsRejectedOnlyIfTheCounterHasNoRoomForIt() throws IOException {
        MutexCounter counter = new MutexCounter(new StreamOutbox(output), true);
        counter.event(new Event.Init("n0", List.of("n0", "n1"), client, 0));
        messagesUntilIdle(counter);
        counter.event(new Event.PeerTotals("n1", JSON.createObjectNode().put("n1", Long.MAX_VALUE - 10), ""));
        counter.add(client, 1, 4);
        messagesUntilIdle(counter);

        counter.add(client, 2, 5);
        counter.add(client, 3, 2);
        counter.add(client, 4, 1);

        assertThat(messagesUntilIdle(counter)).containsSubsequence("error", "add_ok", "add_ok")
                .containsOnlyOnce("error");
    }

    /** Confirms each CAS, and returns the types of all messages. */
    private List<String> messagesUntilIdle(MutexCounter counter) throws IOException {
        List<String> types = new ArrayList<>();
        for (counter.turn(); output.size() > 0; counter.turn()) {
            List<String> lines = output.toString(StandardCharsets.UTF_8).lines().toList();
            output.reset();
            for (String line : lines) {
                JsonNode body = JSON.readTree(line).get("body");
                types.add(body.get("type").asString());
                if (body.get("type").asString().equals("cas")) {
                    counter.event(Event.Answer.done("seq-kv", body.get("msg_id").asLong()));
                }
            }
        }
        return types;
    }
}
