package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.flusher.FlusherSettings;
import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A node n0 with one peer, n1. The test plays its client c1 and seq-kv. */
public abstract class ProtocolTest {
    private static final int RETRY_MILLIS = 600;

    protected final FakeClock clock = new FakeClock();
    protected NodeRig node = new NodeRig(clock, 1, NodeRig.DURABLE);

    /** The node starts, and claims its slot. */
    protected void claim() {
        reply(call(init()), ok());
    }

    /** A new node starts, and claims its slot in a store that answers after so many milliseconds. */
    protected void claimSlowly(FlusherSettings settings, int roundTrip) {
        node = new NodeRig(clock, 1, settings);
        JsonNode claim = call(init());
        clock.advanceMillis(roundTrip);
        List<JsonNode> afterClaim = reply(claim, ok());
        if (settings.listsSlots()) {
            clock.advanceMillis(roundTrip);
            reply(call(afterClaim), "\"type\":\"read_all_ok\",\"value\":{\"g-counter/n0\":" + claim.get("to")
                    + ",\"g-counter/n1\":{\"owner\":\"a\",\"total\":7,\"slots\":1}}");
        }
    }

    protected List<JsonNode> init() {
        return node.exchange(request("init", 1, ",\"node_id\":\"n0\",\"node_ids\":[\"n0\",\"n1\"]"));
    }

    protected List<JsonNode> add(long messageId, long delta) {
        return node.exchange(request("add", messageId, ",\"delta\":" + delta));
    }

    protected List<JsonNode> addOnce(long messageId, long delta, String key) {
        node.submit(submitter -> submitter.addOnce(new Client("c1"), messageId, delta, key));
        return node.turn();
    }

    protected List<JsonNode> read(long messageId) {
        return node.exchange(request("read", messageId, ""));
    }

    protected List<JsonNode> freshRead(long messageId) {
        node.submit(submitter -> submitter.freshRead(new Client("c1"), messageId));
        return node.turn();
    }

    protected long value() {
        return answer(read(1000)).get("value").longValue();
    }

    /** Answers a request for seq-kv, and returns the messages that follow. */
    protected List<JsonNode> reply(JsonNode request, String fields) {
        return node.exchange(
                NodeRig.line("seq-kv", "{" + fields + ",\"in_reply_to\":" + request.get("msg_id") + "}"));
    }

    /** Fails a claim's CAS, gives the read that follows this answer, and returns the next call. */
    protected JsonNode takeOver(JsonNode cas, String found) {
        return call(reply(call(reply(cas, error(22))), found));
    }

    /** Returns the call that follows an error, at once or after its timeout. No client gets a reply meanwhile. */
    protected JsonNode retry(List<JsonNode> afterError) {
        List<JsonNode> output = new ArrayList<>(afterError);
        if (output.isEmpty()) {
            clock.advanceMillis(RETRY_MILLIS);
            output.addAll(node.turn());
        }
        assertThat(allTo("c1", output)).isEmpty();
        return call(output);
    }

    /** Lets this call and all further ones fail for 0.9 s. */
    protected void assertSlowsDown(JsonNode firstCall) {
        List<JsonNode> calls = new ArrayList<>(List.of(firstCall));
        int answered = 0;
        for (int millis = 0; millis < 900; millis++) {
            clock.advanceMillis(1);
            boolean hasCall = answered < calls.size();
            calls.addAll(allTo("seq-kv", hasCall ? reply(calls.get(answered++), error(22)) : node.turn()));
        }
        assertThat(calls).hasSizeBetween(5, 20);
    }

    protected static String ok() {
        return "\"type\":\"cas_ok\"";
    }

    protected static String error(int code) {
        return "\"type\":\"error\",\"code\":" + code + ",\"text\":\"\"";
    }

    protected static String found(Object value) {
        return "\"type\":\"read_ok\",\"value\":" + value;
    }

    protected static String found(String owner, long total) {
        return found("{\"owner\":\"" + owner + "\",\"total\":" + total + "}");
    }

    /** The answer to a read of a peer's main slot that announces so many slots. */
    protected static String announcing(long total, int slots) {
        return found("{\"owner\":\"p\",\"atLeast\":" + total + ",\"slots\":" + slots + "}");
    }

    protected static String request(String type, long messageId, String fields) {
        return NodeRig.line("c1", "{\"type\":\"" + type + "\",\"msg_id\":" + messageId + fields + "}");
    }

    protected static boolean isTo(String dest, JsonNode message) {
        return message.get("dest").stringValue().equals(dest);
    }

    /** The bodies of the messages to the receiver. */
    protected static List<JsonNode> allTo(String dest, List<JsonNode> output) {
        return output.stream().filter(message -> isTo(dest, message)).map(message -> message.get("body")).toList();
    }

    /** The only call to seq-kv. */
    protected static JsonNode call(List<JsonNode> output) {
        return only("seq-kv", output);
    }

    /** The call to seq-kv for this key. */
    protected static JsonNode call(String key, List<JsonNode> output) {
        return allTo("seq-kv", output).stream().filter(body -> body.get("key").asString().equals(key))
                .findFirst().orElseThrow();
    }

    /** The only answer to the client. */
    protected static JsonNode answer(List<JsonNode> output) {
        return only("c1", output);
    }

    private static JsonNode only(String dest, List<JsonNode> output) {
        List<JsonNode> found = allTo(dest, output);
        assertThat(found).as("messages to %s in %s", dest, output).hasSize(1);
        return found.get(0);
    }

    protected static String type(JsonNode body) {
        return body.get("type").stringValue();
    }

    protected static int code(JsonNode body) {
        return body.get("code").intValue();
    }

    /** The total in the new value of a CAS. */
    protected static long total(JsonNode cas) {
        return cas.get("to").get("total").longValue();
    }

    /** The message ids of the acknowledged adds. */
    protected static List<Long> acknowledged(List<JsonNode> output) {
        return allTo("c1", output).stream().filter(body -> type(body).equals("add_ok"))
                .map(body -> body.get("in_reply_to").longValue()).toList();
    }
}
