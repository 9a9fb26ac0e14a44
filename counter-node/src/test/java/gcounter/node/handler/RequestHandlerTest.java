package gcounter.node.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import gcounter.node.wire.Client;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a node answers to requests that can't be served: the right code, a text that helps, and nothing added. */
class RequestHandlerTest extends ProtocolTest {
    @ParameterizedTest
    @ValueSource(strings = {"-1", "1.5", "1.0", "1e3", "\"1\"", "null", "true", "[1]", "{}", "9223372036854775808",
        "123456789012345678901234567890"})
    void rejectsAnInvalidDelta(String delta) {
        claim();
        JsonNode reply = answer(node.exchange(request("add", 9, ",\"delta\":" + delta)));
        assertThat(code(reply)).isEqualTo(12);
        assertThat(reply.get("in_reply_to").intValue()).isEqualTo(9);
        assertThat(reply.get("text").stringValue()).contains("delta").contains("nothing was added");
        assertThat(value()).isZero();
    }

    @Test
    void rejectsAMissingDelta() {
        claim();
        assertThat(code(answer(node.exchange(request("add", 9, ""))))).isEqualTo(12);
    }

    @Test
    void rejectsAnAddPastTheRange() {
        claim();
        commitAll(add(1, 9223372036854775806L));
        JsonNode reply = answer(add(2, 2));
        assertThat(code(reply)).isEqualTo(12);
        commitAll(add(3, 1));
        assertThat(value()).isEqualTo(Long.MAX_VALUE);
        assertThat(code(answer(add(4, 1)))).isEqualTo(12);
    }

    @Test
    void rejectsAddsPastTheLimit() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE, 3);
        claim();
        for (int i = 0; i < 4; i++) {
            node.read(request("add", i, ",\"delta\":1"));
        }
        List<JsonNode> output = node.turn();
        assertThat(code(answer(output))).isEqualTo(11);
        assertThat(answer(output).get("in_reply_to").intValue()).isEqualTo(3);
        commitAll(output);
        assertThat(value()).isEqualTo(3);
        commitAll(add(5, 1));
        assertThat(value()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo", "topology", ""})
    void rejectsAnUnknownType(String type) {
        claim();
        assertThat(code(answer(node.exchange(request(type, 1, ""))))).isEqualTo(10);
    }

    @Test
    void answersBeforeInitUnderTheRequestedName() {
        List<JsonNode> output = node.exchange(request("read", 4, "").replace("n0", "n7"));
        assertThat(output.get(0).get("src").stringValue()).isEqualTo("n7");
        assertThat(code(answer(output))).isEqualTo(11);
    }

    @Test
    void rejectsAnInvalidInit() {
        JsonNode reply = answer(node.exchange(request("init", 1, ",\"node_id\":\"n0\",\"node_ids\":[\"n1\"]")));
        assertThat(code(reply)).isEqualTo(12);
        assertThat(code(answer(add(2, 1)))).isEqualTo(11);
    }

    @Test
    void rejectsASecondInitWithAnotherName() {
        claim();
        String init = request("init", 1, ",\"node_id\":\"n1\",\"node_ids\":[\"n0\",\"n1\"]");
        assertThat(code(answer(node.exchange(init)))).isEqualTo(12);
        assertThat(type(answer(init()))).isEqualTo("init_ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hello", "{", "[]", "17", "{\"src\":\"c1\"}", "{\"src\":5,\"body\":{\"type\":\"read\"}}",
        "{\"src\":\"c1\",\"body\":{\"type\":\"read\"}}",
        "{\"src\":\"c1\",\"body\":{\"type\":\"add\",\"msg_id\":\"x\",\"delta\":1}}",
        "{\"src\":\"c1\",\"body\":[1]}", "{\"src\":\"c1\",\"body\":{\"type\":\"read\",\"msg_id\":1}} trailing",
        "{\"src\":\"c1\",\"body\":{\"type\":7,\"msg_id\":1}}"})
    void warnsInOneLineAboutWhatIsNoMessage(String line) {
        claim();
        assertThat(node.exchange(line)).isEmpty();
        assertThat(node.warnings().lines()).hasSize(1).first().asString().startsWith("counter: not a message: ");
        assertThat(value()).isZero();
    }

    /** Jackson takes these for the beginnings of UTF-16 and UTF-32. */
    @ParameterizedTest
    @ValueSource(strings = {"007B0000", "0000FFFE7B7D", "0000007BFFFFFFFF", "FEFF00006162", "FFFE0000616263"})
    void warnsInOneLineAboutBytesThatAreNotText(String hex) {
        claim();
        node.read(HexFormat.of().parseHex(hex));
        assertThat(node.turn()).isEmpty();
        assertThat(node.warnings().lines()).hasSize(1).first().asString().startsWith("counter: not a message: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "init", "gossip", "echo"})
    void warnsAboutASendersNamePastTheLimit(String type) {
        claim();
        String longest = "c".repeat(Client.MAX_NAME);
        assertThat(node.exchange(request(type, 1, "").replace("c1", longest + "c"))).isEmpty();
        assertThat(node.warnings().lines()).hasSize(1).first().asString().contains("longer than 128");
        assertThat(allTo(longest, node.exchange(request("read", 2, "").replace("c1", longest)))).hasSize(1);
    }

    @Test
    void countsNoRejectedEarlyAddAgainstTheLimit() {
        List<JsonNode> claim = init();
        add(2, 9223372036854775807L);
        clock.advanceMillis(4_010);
        assertThat(code(answer(node.turn()))).isEqualTo(11);
        commitAll(claim);
        commitAll(add(3, 5));
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void rejectsEarlyReadsPastTheLimit() {
        List<JsonNode> claim = init();
        for (int i = 0; i < NodeRig.MAX_WAITING; i++) {
            assertThat(read(i)).isEmpty();
        }
        assertThat(code(answer(read(1000)))).isEqualTo(11);
        commitAll(claim);
        assertThat(value()).isZero();
    }

    @Test
    void ignoresBlankLinesAndStrayReplies() {
        claim();
        assertThat(node.exchange("")).isEmpty();
        assertThat(node.exchange("  \r")).isEmpty();
        assertThat(node.exchange("{\"src\":\"seq-kv\",\"body\":{\"type\":\"cas_ok\",\"in_reply_to\":1}}")).isEmpty();
        assertThat(node.exchange("{\"src\":\"x\",\"body\":{\"type\":\"whatever\",\"in_reply_to\":1}}")).isEmpty();
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void warnsOnceAboutDeepNesting() {
        claim();
        assertThat(node.exchange("[".repeat(100_000))).isEmpty();
        assertThat(node.exchange("{\"src\":\"c1\",\"body\":" + "{\"a\":".repeat(50_000))).isEmpty();
        assertThat(node.warnings().lines()).hasSize(2);
    }

    @Test
    void acceptsFieldsInAnyOrderWithBlanksAndUnknownFields() {
        claim();
        commitAll(node.exchange(" { \"body\" : {\"x\":{\"y\":[1]}, \"msg_id\":1, \"delta\":5, \"type\":\"add\"},"
                + " \"dest\":\"n0\", \"src\":\"c\\u0031\" , \"z\" : 1.5e3 } "));
        assertThat(value()).isEqualTo(5);
    }

    /** Plays a store in which every CAS succeeds. */
    private void commitAll(List<JsonNode> output) {
        allTo("seq-kv", output).forEach(call -> commitAll(reply(call, ok())));
    }
}
