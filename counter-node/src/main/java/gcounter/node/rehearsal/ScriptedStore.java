package gcounter.node.rehearsal;

import gcounter.node.handler.JsonTree;
import gcounter.node.store.SeqKv;
import gcounter.node.store.SlotKeys;
import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The seq-kv of a rehearsal. It loses an answer now and then, so the node repeats a CAS and sees it fail. At first it
 * has a slot from a predecessor of the node, one of the peer {@code n0}, and none of {@code n2}. Used by one thread.
 */
final class ScriptedStore {
    private static final String ADDRESS = "\"dest\":\"" + SeqKv.SERVICE + "\"";
    private static final int CALLS_PER_LOSS = 30;

    private final JsonTree json = new JsonTree();
    /** The values as JSON, by their keys. */
    private final Map<String, String> values = new HashMap<>();
    private List<String> answers = new ArrayList<>();
    private int calls;

    ScriptedStore() {
        values.put(SlotKeys.key("n0", 0), "{\"owner\":\"peer\",\"total\":1}");
        values.put(SlotKeys.key("n1", 0), "{\"owner\":\"predecessor\",\"total\":1}");
    }

    /** Executes the calls among the node's messages. */
    void receive(String lines) {
        int at = lines.indexOf(ADDRESS);
        while (at >= 0) {
            int start = lines.lastIndexOf('\n', at) + 1;
            int end = lines.indexOf('\n', at);
            byte[] line = ByteBuilder.utf8(lines.substring(start, end));
            onCall(json.read(line, 0, line.length).get("body"));
            at = lines.indexOf(ADDRESS, end);
        }
    }

    /** Takes the answers that are not sent yet: the members of their bodies. */
    List<String> answers() {
        List<String> taken = answers;
        answers = new ArrayList<>();
        return taken;
    }

    private void onCall(JsonNode call) {
        String outcome = execute(call);
        if (++calls % CALLS_PER_LOSS != 0) {
            answers.add(outcome + ",\"in_reply_to\":" + call.get("msg_id").longValue());
        }
    }

    private String execute(JsonNode call) {
        String key = call.get("key").stringValue();
        String type = call.get("type").stringValue();
        String held = values.get(key);
        if (type.equals("write")) {
            values.put(key, JsonText.of(call.get("value")));
            return "\"type\":\"write_ok\"";
        }
        if (held == null && !call.has("create_if_not_exists")) {
            return error(ErrorCode.KEY_DOES_NOT_EXIST);
        }
        if (type.equals("read")) {
            return "\"type\":\"read_ok\",\"value\":" + held;
        }
        if (held != null && !held.equals(JsonText.of(call.get("from")))) {
            return error(ErrorCode.PRECONDITION_FAILED);
        }
        values.put(key, JsonText.of(call.get("to")));
        return "\"type\":\"cas_ok\"";
    }

    private static String error(int code) {
        return "\"type\":\"error\",\"code\":" + code;
    }
}
