package gcounter.node.store;

import static gcounter.node.wire.ByteBuilder.utf8;
import static gcounter.node.wire.Outbox.quote;

import java.util.Map;
import java.util.StringJoiner;

/**
 * Encodes calls as the outbox takes them: as JSON without the message id and the closing brace. Keys are plain text,
 * and values are JSON. Stateless.
 */
public final class CallEncoder {
    private CallEncoder() {}

    static byte[] read(String key) {
        return utf8(start("read", key));
    }

    static byte[] readWithKeys(String key, Map<String, Long> deltas) {
        return utf8(start("read", key) + keys(deltas));
    }

    static byte[] readAll() {
        return utf8("{\"type\":\"read_all\"");
    }

    static byte[] write(String key, String value) {
        return utf8(start("write", key) + ",\"value\":" + value);
    }

    /** @param creates whether a key that does not exist gets the new value */
    public static byte[] cas(String key, String from, String to, boolean creates) {
        return utf8(casText(key, from, to, creates));
    }

    static byte[] casWithKeys(String key, String from, String to, boolean creates, Map<String, Long> deltas) {
        return utf8(casText(key, from, to, creates) + keys(deltas));
    }

    private static String casText(String key, String from, String to, boolean creates) {
        return start("cas", key) + ",\"from\":" + from + ",\"to\":" + to
                + (creates ? ",\"create_if_not_exists\":true" : "");
    }

    static String start(String type, String key) {
        return "{\"type\":\"" + type + "\",\"key\":" + quote(key);
    }

    private static String keys(Map<String, Long> deltas) {
        StringJoiner member = new StringJoiner(",", ",\"keys\":{", "}");
        deltas.forEach((addKey, delta) -> member.add(quote(addKey) + ':' + delta));
        return member.toString();
    }
}
