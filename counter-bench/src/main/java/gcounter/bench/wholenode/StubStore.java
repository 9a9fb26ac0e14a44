package gcounter.bench.wholenode;

import java.util.HashMap;
import java.util.Map;

/**
 * A minimal seq-kv for one node. It ignores writes, because they are only barriers. It finds fields by their text,
 * because a JSON parser would warm up slowly and disturb the measurement. One thread.
 */
final class StubStore {
    private final Map<String, String> values = new HashMap<>();

    /** The line that answers a call. */
    String answer(String call) {
        String key = between(call, "\"key\":\"", "\"");
        String held = values.get(key);
        String body = switch (between(call, "\"type\":\"", "\"")) {
            case "read" -> held == null ? "\"type\":\"error\",\"code\":20" : "\"type\":\"read_ok\",\"value\":" + held;
            case "cas" -> cas(call, key, held) ? "\"type\":\"cas_ok\"" : "\"type\":\"error\",\"code\":22";
            default -> "\"type\":\"write_ok\"";
        };
        return "{\"id\":0,\"src\":\"seq-kv\",\"dest\":\"n0\",\"body\":{" + body + ",\"in_reply_to\":"
                + between(call, ",\"msg_id\":", "}}") + "}}\n";
    }

    private boolean cas(String call, String key, String held) {
        boolean creates = call.contains(",\"create_if_not_exists\":true");
        boolean matches = held == null ? creates : held.equals(between(call, "\"from\":", ",\"to\":"));
        if (matches) {
            values.put(key, between(call, ",\"to\":", creates ? ",\"create" : ",\"msg_id\":"));
        }
        return matches;
    }

    private static String between(String text, String start, String end) {
        int from = text.indexOf(start) + start.length();
        return text.substring(from, text.indexOf(end, from));
    }
}
