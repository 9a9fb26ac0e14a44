package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Many nodes start at once, with a store that takes long for each message. */
class SlowStartTest {
    /**
     * It takes eleven seconds until the last node has claimed its slot. Meanwhile the first ones look up the others.
     */
    private static final int MOST_FOR_A_NODE = 24;

    private final Agenda agenda = new Agenda();
    private final Random random = new Random(1);
    private final StaleStore store = new StaleStore(random);
    private final List<NodeRig> nodes = new ArrayList<>();
    private double millisForEach;
    private long storeIsBusyUntil = Agenda.START;
    private int calls;

    @ParameterizedTest
    @CsvSource({"25, 1", "25, 400", "100, 100", "200, 50"})
    void sendsMessagesInProportionToTheNumberOfNodes(int count, double millis) {
        millisForEach = millis;
        String ids = IntStream.range(0, count).mapToObj(i -> "\"n" + i + '"').collect(Collectors.joining(","));
        for (int i = 0; i < count; i++) {
            nodes.add(new NodeRig(agenda, i, NodeRig.DURABLE));
            hear(i, "c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n" + i + "\",\"node_ids\":[" + ids + "]}");
        }
        while (!nodes.stream().allMatch(node -> node.flusher().isReady())) {
            agenda.pass(Agenda.SECOND);
        }
        assertThat(calls).as("messages to the store").isLessThanOrEqualTo(MOST_FOR_A_NODE * count);
    }

    private void hear(int node, String source, String body) {
        nodes.get(node).read("{\"src\":\"" + source + "\",\"dest\":\"n" + node + "\",\"body\":" + body + "}");
        turn(node);
    }

    private void turn(int node) {
        nodes.get(node).turn().stream().filter(message -> message.get("dest").stringValue().equals("seq-kv"))
                .forEach(message -> call(node, message.get("body")));
        long wait = Math.min(nodes.get(node).untilNextTurn(), Agenda.SECOND);
        agenda.in(Math.max(1, wait / (double) Agenda.MILLI), () -> turn(node));
    }

    /** The store executes calls one after the other; the answers overtake each other. */
    private void call(int node, JsonNode body) {
        calls++;
        storeIsBusyUntil = Math.max(storeIsBusyUntil, agenda.getAsLong()) + (long) (millisForEach * Agenda.MILLI);
        agenda.in((storeIsBusyUntil - agenda.getAsLong()) / (double) Agenda.MILLI, () -> {
            String answer = store.handle("n" + node, body).toString();
            agenda.in(random.nextDouble() * 2 * millisForEach, () -> hear(node, "seq-kv", answer));
        });
    }
}
