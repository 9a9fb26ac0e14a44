package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import gcounter.node.store.Rollback;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a node whose store can list its keys. Every slot then counts, even if its node is not in the cluster. */
class SlotListingTest extends ProtocolTest {
    private static final String OLDER = "\"g-counter/web.1\":{\"owner\":\"a\",\"total\":7}";

    @BeforeEach
    void listSlots() {
        node = new NodeRig(clock, 1, NodeRig.LISTING);
    }

    @Test
    void readsAllSlotsUnderANewNameBeforeItAnswers() {
        List<JsonNode> output = reply(call(init()), ok());
        assertThat(read(7)).isEmpty();
        assertThat(type(call(output))).isEqualTo("read_all");
        assertThat(answer(reply(call(output), all(OLDER))).get("value").longValue()).isEqualTo(7);
    }

    @Test
    void claimsTheExtraSlotsThatAnEarlierProcessHasLeft() {
        JsonNode listing = call(reply(call(init()), ok()));

        List<JsonNode> output = reply(listing, all("\"g-counter/n0/2\":{\"owner\":\"earlier\",\"total\":0}"));

        assertThat(allTo("seq-kv", output)).extracting(call -> type(call) + " " + call.get("key").textValue())
                .containsExactly("cas g-counter/n0/1", "cas g-counter/n0/2");
        assertThat(node.flusher().isReady()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void takesALeftOverSlotOnlyWhileTheMainSlotIsItsOwn(boolean isReplaced, int takeovers) {
        JsonNode mainClaim = call(init());
        JsonNode listing = call(reply(mainClaim, ok()));
        JsonNode creation = call(reply(listing, all("\"g-counter/n0/1\":{\"owner\":\"earlier\",\"total\":0}")));
        JsonNode read = call(reply(creation, error(22)));
        JsonNode confirmation = call("g-counter/n0", reply(read, found("other", 0)));

        List<JsonNode> output = reply(confirmation, isReplaced ? found("other", 0) : found(mainClaim.get("to")));

        assertThat(allTo("seq-kv", output)).hasSize(takeovers).allMatch(call -> type(call).equals("cas"));
    }

    @Test
    void ignoresKeysThatAreNotSlots() {
        open(OLDER + ",\"g-counter/n1\":{\"owner\":\"b\",\"total\":2},\"g-counter/n1/barrier\":\"b/1\""
                + ",\"g-counter/x\":5,\"other\":{\"owner\":\"c\",\"total\":9}");
        assertThat(value()).isEqualTo(9);
        assertThat(node.flusher().totals()).isEqualTo(Map.of("n0", 0L, "n1", 2L, "web.1", 7L));
    }

    @Test
    void findsANodeThatJoinsLaterAndGossipsItsTotal() {
        open("");
        clock.advanceMillis(1_000);
        assertThat(allTo("n1", reply(call(node.turn()), all(OLDER)))).singleElement()
                .satisfies(gossip -> assertThat(gossip.get("totals").toString()).isEqualTo("{\"web.1\":7}"));
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void mergesTotalsOfDepartedNodesFromGossip() {
        open("");
        node.exchange(NodeRig.line("n1", "{\"type\":\"gossip\",\"totals\":{\"web.1\":7}}"));
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void answersAFreshReadAfterOneCall() {
        open("");
        JsonNode call = call(freshRead(1));
        assertThat(type(call)).isEqualTo("read_all");
        assertThat(answer(reply(call, all(OLDER))).get("value").longValue()).isEqualTo(7);
    }

    @Test
    void gossipsATotalThatAFreshReadHasFoundFirst() {
        open("");
        clock.advanceMillis(400);
        assertThat(allTo("n1", reply(call(freshRead(1)), all(OLDER)))).hasSize(1);

        clock.advanceMillis(400);
        assertThat(allTo("n1", reply(call(freshRead(2)), all(OLDER)))).as("without news").isEmpty();
    }

    @Test
    void stopsWhenAFreshReadFindsAnotherOwner() {
        open("");
        assertThat(reply(call(freshRead(1)), all("\"g-counter/n0\":{\"owner\":\"next\",\"total\":0}"))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process").contains("next");
    }

    @Test
    void doesNotOwnTheTotalOfItsSuccessor() {
        open("");
        reply(call(add(2, 5)), ok());
        clock.advanceMillis(1_000);

        reply(call(node.turn()), all("\"g-counter/n0\":{\"owner\":\"next\",\"total\":80}"));

        assertThat(value()).isEqualTo(80);
        assertThat(node.flusher().ownTotals()).isEqualTo(Map.of("n0", 5L));
    }

    @Test
    void writesItsTotalAgainWhenALookUpShowsThatTheStoreWentBack() {
        open("");
        JsonNode commit = call(add(2, 5));
        reply(commit, ok());
        clock.advanceMillis(1_000);
        List<JsonNode> whileIntact = reply(call(node.turn()), all("\"g-counter/n0\":" + commit.get("to")));
        assertThat(allTo("seq-kv", whileIntact)).isEmpty();

        clock.advanceMillis(1_000);
        JsonNode read = call(reply(call(node.turn()), all("\"g-counter/n0\":" + commit.get("from"))));

        assertThat(node.flusher().store().takeRollback()).isEqualTo(new Rollback("g-counter/n0", 0, 5));
        assertThat(total(call(reply(read, found(commit.get("from")))))).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"n1/1, 7", "n1/63, 7", "n1/, 0", "n1/x, 0"})
    void countsTheExtraSlotsOfOthers(String name, long counted) {
        open("\"g-counter/" + name + "\":{\"owner\":\"b\",\"total\":7}");
        assertThat(value()).isEqualTo(counted);
    }

    private void open(String slots) {
        JsonNode claim = call(init());
        JsonNode listing = call(reply(claim, ok()));
        reply(listing, all(slots));
    }

    private static String all(String members) {
        return "\"type\":\"read_all_ok\",\"value\":{" + members + "}";
    }
}
