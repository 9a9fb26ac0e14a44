package gcounter.node.exploration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Numbers all messages, keys and values, so that each is parsed once. */
final class Vocabulary {
    /** The value of a key that does not exist. */
    static final int MISSING = 0;
    /** Answers other than the number of a value that was read. */
    static final int OK = -1;
    static final int NO_SUCH_KEY = -2;
    static final int PRECONDITION_FAILED = -3;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Interner<String> keys = new Interner<>();
    private final Interner<JsonNode> values = new Interner<>();
    private final Interner<String> gossip = new Interner<>();
    private final List<SentCall> callsByNumber = new ArrayList<>();
    private final Map<String, SentCall> calls = new HashMap<>();
    private final Map<String, Output> outputs = new HashMap<>();
    private final Map<Long, Input> answers = new HashMap<>();
    private final Map<Integer, Input> gossipInputs = new HashMap<>();

    Vocabulary() {
        values.of(JSON.missingNode());
        for (String slot : List.of("n0", "n1", "n0/1", "n1/1", "n0/2", "n1/2")) {
            keys.of("g-counter/" + slot);
        }
    }

    SentCall call(int number) {
        return callsByNumber.get(number);
    }

    JsonNode value(int number) {
        return values.get(number);
    }

    /** The number of the value that an earlier process has left in its main slot: no adds, and so many slots. */
    int announcement(int slots) {
        return values.of(JSON.createObjectNode().put("owner", "earlier").put("atLeast", 0).put("slots", slots));
    }

    /** The number of the value that an earlier process has left in an extra slot. */
    int inExtraSlot(int total) {
        return values.of(JSON.createObjectNode().put("owner", "earlier").put("total", total));
    }

    String key(int number) {
        return keys.get(number);
    }

    String gossip(int number) {
        return gossip.get(number);
    }

    /** The message in a line that the process has written. */
    Output output(int process, String line, LiveNode node) {
        Output output = outputs.computeIfAbsent(process + line, text -> parse(process, tree(line)));
        boolean isReply = output.kind() != Output.Kind.CALL && output.kind() != Output.Kind.GOSSIP;
        return isReply && !node.isInTime(tree(line).get("body").get("in_reply_to").longValue())
                ? new Output(output.kind(), output.number(), output.value(), false) : output;
    }

    /** seq-kv's answer to a call. */
    Input answer(SentCall call, int answer) {
        return answers.computeIfAbsent((long) call.number() << Integer.SIZE | answer & 0xFFFF_FFFFL, packed -> {
            ObjectNode body = JSON.createObjectNode().put("in_reply_to", call.messageId());
            switch (answer) {
                case OK -> body.put("type", call.kind() == SentCall.Kind.cas ? "cas_ok" : "write_ok");
                case NO_SUCH_KEY -> error(body, 20);
                case PRECONDITION_FAILED -> error(body, 22);
                default -> body.put("type", "read_ok").set("value", values.get(answer));
            }
            return Input.line("seq-kv", Model.node(call.process()), body.toString());
        });
    }

    /** A gossip message as input for its receiver. */
    Input gossipInput(int number) {
        return gossipInputs.computeIfAbsent(number, n -> new Input(gossip.get(n), 0, null));
    }

    /** The node that a gossip message is for. */
    int receiver(int number) {
        return gossip.get(number).contains("\"dest\":\"n0\"") ? 0 : 1;
    }

    private static void error(ObjectNode body, int code) {
        body.put("type", "error").put("code", code).put("text", "");
    }

    private Output parse(int process, JsonNode message) {
        JsonNode body = message.get("body");
        String type = body.get("type").stringValue();
        if (message.get("dest").stringValue().equals("seq-kv")) {
            return new Output(Output.Kind.CALL, call(process, body).number(), 0, true);
        }
        if (type.equals("gossip")) {
            return new Output(Output.Kind.GOSSIP, gossip.of(message.toString()), 0, true);
        }
        int request = body.get("in_reply_to").intValue();
        boolean isRead = request >= Input.FIRST_READ;
        int number = request - (isRead ? Input.FIRST_READ : 1);
        return switch (type) {
            case "init_ok" -> new Output(Output.Kind.INIT_OK, 0, 0, true);
            case "add_ok" -> new Output(Output.Kind.ADD_OK, number, 0, true);
            case "read_ok" -> new Output(Output.Kind.READ_OK, number, body.get("value").longValue(), true);
            case "error" -> new Output(isRead ? Output.Kind.READ_ERROR : Output.Kind.ADD_ERROR, number,
                    body.get("code").intValue(), true);
            default -> throw new AssertionError("a node says " + message);
        };
    }

    private SentCall call(int process, JsonNode body) {
        SentCall known = calls.get(process + body.toString());
        if (known != null) {
            return known;
        }
        ObjectNode asked = body.asObject().deepCopy();
        asked.remove("msg_id");
        int late = asked.equals(body) ? callsByNumber.size() : call(process, asked).number();
        JsonNode to = body.has("to") ? body.get("to") : body.path("value");
        SentCall call = new SentCall(callsByNumber.size(), process, body.path("msg_id").longValue(0),
                SentCall.Kind.valueOf(body.get("type").stringValue()), keys.of(body.get("key").stringValue()),
                values.of(body.path("from")), values.of(to), body.path("create_if_not_exists").booleanValue(false),
                late);
        callsByNumber.add(call);
        calls.put(process + body.toString(), call);
        return call;
    }

    private static JsonNode tree(String line) {
        return JSON.readTree(line);
    }
}
