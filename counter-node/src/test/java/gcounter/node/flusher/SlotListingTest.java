package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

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
    void continuesFromAnExtraSlotThatIsNotAnnounced() {
        open("\"g-counter/n0/4\":{\"owner\":\"earlier\",\"total\":500}");

        JsonNode commit = call(add(2, 100));
        reply(commit, ok());

        assertThat(total(commit)).isEqualTo(600);
        assertThat(value()).isEqualTo(600);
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
    void stopsWhenALookUpFindsAnotherOwner() {
        open("");
        clock.advanceMillis(1_000);

        reply(call(node.turn()), all("\"g-counter/n0\":{\"owner\":\"next\",\"total\":80}"));

        assertThat(node.flusher().failure()).contains("another process").contains("next");
    }

    @Test
    void aLookUpFromBeforeTheClaimMayShowThePredecessor() {
        JsonNode claim = call(init());
        clock.advanceMillis(1_000);
        JsonNode lookUp = allTo("seq-kv", node.turn()).stream().filter(call -> type(call).equals("read_all"))
                .findFirst().orElseThrow();
        reply(takeOver(claim, found("earlier", 5)), ok());

        reply(lookUp, all("\"g-counter/n0\":{\"owner\":\"earlier\",\"total\":5}"));

        assertThat(node.flusher().failure()).isNull();
    }

    @Test
    void writesItsTotalAgainWhenALookUpShowsThatItsSlotIsGone() {
        open("");
        JsonNode commit = call(add(2, 5));
        reply(commit, ok());
        clock.advanceMillis(1_000);
        List<JsonNode> whileIntact = reply(call(node.turn()), all("\"g-counter/n0\":" + commit.get("to")));
        assertThat(allTo("seq-kv", whileIntact)).isEmpty();

        clock.advanceMillis(1_000);
        JsonNode read = call(reply(call(node.turn()), all("")));

        assertThat(total(call(reply(read, error(20))))).isEqualTo(5);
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
