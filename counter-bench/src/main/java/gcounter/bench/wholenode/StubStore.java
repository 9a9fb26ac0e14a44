package gcounter.bench.wholenode;

/**
 * A minimal seq-kv for one node. Reads and CASes use a single key, and writes are ignored, because they are only
 * barriers. It finds fields by their text, because a JSON parser would warm up slowly and disturb the measurement.
 * One thread.
 */
final class StubStore {
    private String held;

    /** The line that answers a call. */
    String answer(String call) {
        String body = switch (between(call, "\"type\":\"", "\"")) {
            case "read" -> held == null ? "\"type\":\"error\",\"code\":20" : "\"type\":\"read_ok\",\"value\":" + held;
            case "cas" -> cas(call) ? "\"type\":\"cas_ok\"" : "\"type\":\"error\",\"code\":22";
            default -> "\"type\":\"write_ok\"";
        };
        return "{\"id\":0,\"src\":\"seq-kv\",\"dest\":\"n0\",\"body\":{" + body + ",\"in_reply_to\":"
                + between(call, ",\"msg_id\":", "}}") + "}}\n";
    }

    private boolean cas(String call) {
        boolean creates = call.contains(",\"create_if_not_exists\":true");
        boolean matches = held == null ? creates : held.equals(between(call, "\"from\":", ",\"to\":"));
        if (matches) {
            held = between(call, ",\"to\":", creates ? ",\"create" : ",\"msg_id\":");
        }
        return matches;
    }

    private static String between(String text, String start, String end) {
        int from = text.indexOf(start) + start.length();
        return text.substring(from, text.indexOf(end, from));
    }
}
