package gcounter.services.message;

import java.nio.charset.StandardCharsets;
import tools.jackson.databind.JsonNode;

/**
 * The parsed body of a reply to a client. Immutable.
 *
 * @param client    the number in the client's name
 * @param inReplyTo the request that it answers, or {@link #NONE}
 * @param type      the body's type, or an empty string when it has none
 * @param code      the error code, or {@link #NONE} if it is missing or not an integer
 * @param integral  whether the body has a {@code value} that is an integer and fits a long
 * @param value     the body's value when it is {@code integral}
 * @param extras    how many fields the body has beside its type, {@code in_reply_to} and a {@code msg_id}
 * @param text      the text of an error, or an empty string
 */
public record Reply(int client, long inReplyTo, String type, long code, boolean integral, long value, int extras,
                    String text) {
    public static final long NONE = Long.MIN_VALUE;

    /** A reply without a text. */
    public Reply(int client, long inReplyTo, String type, long code, boolean integral, long value, int extras) {
        this(client, inReplyTo, type, code, integral, value, extras, "");
    }

    static Reply of(int client, JsonNode body) {
        long value = number(body, "value");
        boolean integral = isLong(body.path("value"));
        int usual = (body.has("type") ? 1 : 0) + (body.has("in_reply_to") ? 1 : 0)
                + (body.path("msg_id").isIntegralNumber() ? 1 : 0);
        return new Reply(client, number(body, "in_reply_to"), body.path("type").asString(""), number(body, "code"),
                integral, integral ? value : 0, body.size() - usual, body.path("text").asString(""));
    }

    private static long number(JsonNode body, String field) {
        return isLong(body.path(field)) ? body.path(field).longValue() : NONE;
    }

    private static boolean isLong(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToLong();
    }

    static Reply addOk(int client, long inReplyTo) {
        return new Reply(client, inReplyTo, "add_ok", NONE, false, 0, 0);
    }

    static Reply readOk(int client, long inReplyTo, long value) {
        return new Reply(client, inReplyTo, "read_ok", NONE, true, value, 1);
    }

    /** Rebuilds the body of a successful reply. */
    byte[] body() {
        String text = "{\"in_reply_to\":" + inReplyTo + ",\"type\":\"" + type + '"';
        return (text + (integral ? ",\"value\":" + value : "") + '}').getBytes(StandardCharsets.US_ASCII);
    }
}
