package gcounter.daemon.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import gcounter.node.intake.Event;
import gcounter.node.store.Claimed;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A node has added 5 without a key and 70 with one, and knows a total of 900 of its peer. Then its store changes. */
class GenerationTest extends ProtocolTest {
    private static final String MAIN = "g-counter/n0";
    private static final String KEYED = "g-counter/n0+keys";

    private final List<Claimed> claims = new ArrayList<>();

    @BeforeEach
    void countInTheFirstStore() {
        node = new NodeRig(clock, clock, 1, NodeRig.LISTING, new KeyedAdds());
        JsonNode claim = call(init());
        useStore("a");
        finishStart(claim, call(reply(claim, ok())));
        reply(call(add(1, 5)), ok());
        reply(call(addOnce(2, 70, "order-7")), ok());
        gossip("n1", 900, "a");
        assertThat(value()).isEqualTo(975);
    }

    private List<JsonNode> useStore(String id) {
        node.submit(submitter -> submitter.deliver(new Event.Task(() -> node.flusher().useStore(id, claims::add))));
        return node.turn();
    }

    private List<JsonNode> finishStart(JsonNode mainClaim, JsonNode keyedClaim) {
        JsonNode confirmation = call(reply(keyedClaim, ok()));
        JsonNode listing = call(reply(confirmation, found(mainClaim.get("to"))));
        return reply(listing, "\"type\":\"read_all_ok\",\"value\":{\"" + MAIN + "\":" + mainClaim.get("to") + ",\""
                + KEYED + "\":" + keyedClaim.get("to") + "}");
    }

    private List<JsonNode> startInAnEmptyStore(JsonNode mainClaim) {
        return finishStart(mainClaim, call(reply(mainClaim, ok())));
    }

    private void gossip(String entry, long total, String storeId) {
        JsonNode totals = JsonNodeFactory.instance.objectNode().put(entry, total);
        node.submit(submitter -> submitter.deliver(new Event.PeerTotals("n1", totals, storeId)));
        node.turn();
    }

    @Test
    void keepsItsOwnTotalsAndNoOthers() {
        startInAnEmptyStore(call(useStore("a.1")));

        assertThat(value()).isEqualTo(75);
        assertThat(total(call(add(3, 1)))).isEqualTo(6);
        assertThat(total(call(addOnce(4, 10, "order-8")))).isEqualTo(80);
    }

    @Test
    void writesTheLargerOfTheStoredAndTheRememberedTotalAndReportsThat() {
        JsonNode mainClaim = takeOver(call(useStore("a.1")), found("earlier", 2));
        JsonNode keyedClaim = takeOver(call(reply(mainClaim, ok())), found("other", 100));
        finishStart(mainClaim, keyedClaim);

        assertThat(claims).containsExactly(new Claimed(MAIN, 2, 5, 5), new Claimed(KEYED, 100, 70, 100));
        assertThat(value()).isEqualTo(105);
    }

    @Test
    void keepsItsTotalsThroughAGenerationThatNeverAnswers() {
        useStore("a.1");

        startInAnEmptyStore(call(useStore("a.2")));

        assertThat(value()).isEqualTo(75);
    }

    @Test
    void dropsGossipOfAnotherGeneration() {
        startInAnEmptyStore(call(useStore("a.1")));

        gossip("n1", 900, "a");
        gossip("n1", 100, "a.1");

        assertThat(value()).isEqualTo(175);
    }

    @Test
    void keepsItsCommitWithKeysThatOnlyAPeerHasSeen() {
        addOnce(3, 300, "order-8");
        gossip("n0+keys", 370, "a");

        startInAnEmptyStore(call(useStore("a.1")));

        assertThat(value()).isEqualTo(375);
    }

    @Test
    void leavesAnAddInDoubtThatTheOldStoreHasNotConfirmed() {
        JsonNode commit = call(add(3, 20));

        List<JsonNode> output = useStore("a.1");

        assertThat(code(answer(output))).isEqualTo(ErrorCode.TIMED_OUT);
        assertThat(reply(commit, ok())).isEmpty();
        assertThat(total(call(output))).isEqualTo(25);
    }

    /** Its handler still had credit from the old generation. */
    @Test
    void countsAnAddOnceThatArrivesDuringTheChange() {
        node.submitter(0).startBatch();
        node.flusher().useStore("a.1", claims::add);
        node.submitter(0).add(new Client("c1"), 3, 20);
        node.submitter(0).endBatch();

        JsonNode commit = call(startInAnEmptyStore(call(node.turn())));

        assertThat(total(commit)).isEqualTo(25);
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(3L);
    }

    @Test
    void aFencedProcessClaimsNothing() {
        reply(call(reply(call(add(3, 1)), error(22))), found("successor", 5));

        assertThat(useStore("a.1")).isEmpty();
        assertThat(node.flusher().failure()).contains("successor");
    }
}
