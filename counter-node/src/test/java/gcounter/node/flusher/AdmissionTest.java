package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.Client;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The counter never passes the range of a long, and a single handler can use all of it. */
class AdmissionTest extends ProtocolTest {
    private static final Client CLIENT = new Client("c1");

    @Test
    void letsASingleHandlerUseTheWholeRange() {
        claim();
        gossip(5);
        assertThat(code(answer(add(1, Long.MAX_VALUE - 4)))).isEqualTo(12);
        reply(call(add(2, Long.MAX_VALUE - 9)), ok());
        gossip(8);
        assertThat(code(answer(add(3, 2)))).as("a peer has added 3").isEqualTo(12);
        reply(call(add(4, 1)), ok());
        assertThat(value()).isEqualTo(Long.MAX_VALUE);
        assertThat(acknowledged(add(5, 0))).containsExactly(5L);
    }

    /** With {@code --ack local}, the node's add is not in the counter yet. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failsAReadIfNodesHaveExceededTheRangeTogether(boolean ackLocal) {
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withAckLocal(ackLocal));
        claim();
        JsonNode commit = call(add(1, Long.MAX_VALUE - 4));
        if (!ackLocal) {
            reply(commit, ok());
        }
        gossip(5);

        JsonNode refusal = answer(read(2));

        assertThat(code(refusal)).isEqualTo(13);
        assertThat(refusal.get("text").stringValue()).contains("add up to more than 9223372036854775807");
    }

    @ParameterizedTest
    @CsvSource({"1, 9223372036854775807", "9223372036854775807, 1"})
    void rejectsTheSecondOfTwoAddsInABatchThatOverflow(long first, long second) {
        claim();
        node.read(request("add", 1, ",\"delta\":" + first), request("add", 2, ",\"delta\":" + second));
        List<JsonNode> output = node.turn();
        assertThat(code(answer(output))).isEqualTo(12);
        assertThat(total(call(output))).isEqualTo(first);
    }

    @Test
    void leavesSmallAddsToTheHandlerWhileTheCounterIsFarFromItsEnd() {
        JsonNode claim = call(init());
        assertThat(handlerAccepts(1)).as("before the claim").isFalse();
        reply(claim, ok());
        assertThat(handlerAccepts((1L << 32) - 1)).isTrue();
        assertThat(handlerAccepts(1L << 32)).isFalse();
        assertThat(handlerAccepts(Long.MAX_VALUE)).isFalse();
        assertThat(handlerAccepts(1)).as("after the decision").isTrue();
        gossip(1L << 62);
        assertThat(handlerAccepts(1)).isFalse();
    }

    @Test
    void failsOnAnAddWithAKeyWithoutTheExtension() {
        claim();
        assertThatIllegalStateException().isThrownBy(() -> addOnce(1, 5, "a")).withMessageContaining("Extension");
    }

    /** Handlers are in the middle of their batches while the flusher decides on adds that nearly fill the range. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void neverOverflows(int handlers) {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            node = new NodeRig(clock, clock, seed, NodeRig.LOCAL, 1 << 20, handlers);
            claim();
            IntStream.range(0, handlers).forEach(handler -> node.submitter(handler).startBatch());
            long[] deltas = new long[100];
            List<JsonNode> output = new ArrayList<>();
            for (int id = 0; id < deltas.length; id++) {
                Submitter submitter = node.submitter(random.nextInt(handlers));
                long nearlyAll = Long.MAX_VALUE - node.intake().sum() - (random.nextLong() >>> random.nextInt(14, 64));
                deltas[id] = random.nextInt(10) == 0 ? Math.max(0, nearlyAll) : random.nextLong(1L << 32);
                submitter.add(CLIENT, id, deltas[id]);
                if (random.nextInt(8) == 0) {
                    submitter.endBatch();
                    submitter.startBatch();
                }
                output.addAll(random.nextInt(3) == 0 ? node.turn() : List.of());
            }
            IntStream.range(0, handlers).forEach(handler -> node.submitter(handler).endBatch());
            output.addAll(node.turn());
            assertThat(allTo("c1", output)).as("seed %d", seed).hasSize(deltas.length);
            assertThat(acknowledged(output).stream().map(id -> BigInteger.valueOf(deltas[id.intValue()]))
                    .reduce(BigInteger.ZERO, BigInteger::add)).as("seed %d", seed).isEqualTo(node.intake().sum());
        }
    }

    private boolean handlerAccepts(long delta) {
        long before = node.intake().sum();
        node.read(request("add", 1, ",\"delta\":" + delta));
        boolean accepted = node.intake().sum() > before;
        node.turn();
        return accepted;
    }

    private void gossip(long total) {
        node.exchange(NodeRig.line("n1", "{\"type\":\"gossip\",\"totals\":{\"n1\":" + total + "}}"));
    }
}
