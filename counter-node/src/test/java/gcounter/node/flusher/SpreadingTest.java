package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a node knows of its peers, what it sends them, and how much room their totals leave for its own adds. */
class SpreadingTest extends ProtocolTest {
    private static final String GOSSIP = "{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"gossip\",\"totals\":";

    @Test
    void mergesTotalsFromGossip() {
        claim();
        node.exchange(GOSSIP + "{\"n1\":7}}}");
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void ignoresGossipBeforeInit() {
        assertThat(node.exchange(GOSSIP + "{\"n1\":7}}}")).isEmpty();
        claim();
        assertThat(value()).isZero();
    }

    @Test
    void gossipsACommitWithinAnInterval() {
        claim();
        reply(call(add(1, 5)), ok());
        assertThat(gossip(300)).containsExactly("{\"n0\":5}");
    }

    @Test
    void gossipsNewsFromALookupAtOnce() {
        claim();
        clock.advanceMillis(1_000);
        JsonNode lookup = call(node.turn());
        assertThat(gossip(reply(lookup, found("x", 30)))).containsExactly("{\"n1\":30}");
    }

    /** The peer's own gossip will bring no news any more, and the peer relies on this node to pass the total on. */
    @Test
    void gossipsNewsFromAFreshRead() {
        claim();
        clock.advanceMillis(300);
        List<JsonNode> reads = reply(call(freshRead(1)), ok());
        assertThat(gossip(reply(call("g-counter/n1", reads), found("x", 30)))).containsExactly("{\"n1\":30}");
    }

    /** Its gossip would make the peers wait for a relay that lacks their earlier news. */
    @Test
    void gossipsOnlyOnceItIsReady() {
        JsonNode claim = call(init());
        assertThat(gossip(node.exchange(GOSSIP + "{\"n1\":7}}}"))).isEmpty();
        assertThat(gossip(400)).isEmpty();
        assertThat(gossip(reply(claim, ok()))).containsExactly("{\"n1\":7}");
    }

    @Test
    void ignoresAnswersOfOtherServices() {
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(node.exchange(NodeRig.line("lin-kv", "{" + ok() + ",\"in_reply_to\":" + commit.get("msg_id") + "}")))
                .isEmpty();
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(1L);
    }

    @Test
    void countsAddsOfPeersAgainstTheRange() {
        claim();
        node.exchange(GOSSIP + "{\"n1\":9223372036854775802}}}");
        clock.advanceMillis(1);
        node.turn();
        assertThat(code(answer(add(1, 6)))).isEqualTo(12);
        assertThat(acknowledged(reply(call(add(2, 5)), ok()))).containsExactly(2L);
        assertThat(value()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void countsOwnAddsOnceAgainstTheRange() {
        JsonNode read = call(reply(call(init()), error(22)));
        JsonNode cas = call(reply(read,
                found("o", 9223372036854775800L)));
        reply(call(reply(cas, ok())), error(20));
        reply(call(add(1, 3)), ok());
        clock.advanceMillis(1);
        node.turn();
        assertThat(acknowledged(reply(call(add(2, 4)), ok()))).containsExactly(2L);
        assertThat(code(answer(add(3, 1)))).isEqualTo(12);
    }

    @Test
    void showsALocallyAcknowledgedAddOnceBeforeAndAfterItsCommit() {
        node = new NodeRig(clock, 1, NodeRig.LOCAL);
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(value()).isEqualTo(5);
        reply(commit, ok());
        assertThat(value()).isEqualTo(5);
        add(2, 6);
        assertThat(value()).isEqualTo(11);
    }

    @Test
    void rejectsEarlyAddsPastTheLimit() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE, 3);
        init();
        int refused = 0;
        for (int i = 0; i < 4; i++) {
            refused += allTo("c1", add(i, 5)).size();
        }
        assertThat(refused).isPositive();
    }

    @Test
    void rejectsAddsPastTheLimitDuringACommit() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE, 3);
        claim();
        JsonNode commit = call(add(1, 5));
        add(2, 5);
        assertThat(add(3, 5)).isEmpty();
        assertThat(code(answer(add(4, 5)))).isEqualTo(11);
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(1L);
        assertThat(add(5, 5)).isEmpty();
        assertThat(code(answer(add(6, 5)))).isEqualTo(11);
    }

    @Test
    void acceptsAnAddInPlaceOfAnEarlyOneThatTimedOut() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE, 1);
        JsonNode claim = call(init());
        add(1, 5);
        clock.advanceMillis(4_000);
        assertThat(code(answer(node.turn()))).isEqualTo(11);
        reply(claim, ok());
        assertThat(acknowledged(reply(call(add(2, 5)), ok()))).containsExactly(2L);
    }

    @Test
    void countsAddsReadsAndCommits() {
        claim();
        assertThat(node.flusher().stats().toString()).contains("adds/commit=0.0").contains("round-trip=0.00 ms");
        JsonNode commit = call(add(1, 5));
        add(2, 0);
        clock.advanceMillis(3);
        reply(commit, ok());
        add(3, 1);
        value();
        assertThat(node.flusher().stats())
                .isEqualTo(new FlusherStats(5, 3, 1, 2, 1, 3, 0, node.flusher().stats().roundTripNanos()));
        assertThat(node.flusher().stats().toString()).contains("value=5").contains("adds/commit=1.5");
    }

    /** The totals that the node sends to its peer within so many milliseconds. */
    private List<String> gossip(int millis) {
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < millis; i++) {
            clock.advanceMillis(1);
            sent.addAll(gossip(node.turn()));
        }
        return sent;
    }

    private static List<String> gossip(List<JsonNode> output) {
        return allTo("n1", output).stream().map(body -> body.get("totals").toString()).toList();
    }
}
