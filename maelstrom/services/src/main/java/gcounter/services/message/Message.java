package gcounter.services.message;

import java.nio.charset.StandardCharsets;

/**
 * A message that a node or a service sent. Immutable once made, so threads may share it.
 *
 * @param type  the body's type; empty when it has none
 * @param body  the body, a JSON object, byte for byte as the sender wrote it
 * @param reply the parsed body if {@code dest} is a client, otherwise null
 * @param staleness null unless this is a store's answer from an old state
 */
public record Message(String src, String dest, String type, byte[] body, Reply reply, Staleness staleness) {
    private static final byte[] ID = JsonBuffer.utf8("{\"id\":");
    private static final byte[] SRC = JsonBuffer.utf8(",\"src\":\"");
    private static final byte[] DEST = JsonBuffer.utf8("\",\"dest\":\"");
    private static final byte[] BODY = JsonBuffer.utf8("\",\"body\":");
    private static final byte[] END = JsonBuffer.utf8("}\n");

    /** A message that is not a stale answer. */
    public Message(String src, String dest, String type, byte[] body, Reply reply) {
        this(src, dest, type, body, reply, null);
    }

    /** A message to a node or a service. */
    public Message(String src, String dest, String type, byte[] body) {
        this(src, dest, type, body, null);
    }

    /** A plain reply to a client. Its bytes are not kept, because {@code reply} can rebuild them. */
    Message(String src, Reply reply) {
        this(src, null, reply.type(), null, reply);
    }

    /** This answer of a store, marked as stale. */
    public Message markedStale(Staleness mark) {
        return new Message(src, dest, type, body, reply, mark);
    }

    @Override
    public String dest() {
        return dest == null ? "c" + reply.client() : dest;
    }

    @Override
    public byte[] body() {
        return body == null ? reply.body() : body;
    }

    /** Appends the message as a line for a node's stdin. Only known names get here, so they need no escaping. */
    public void writeTo(JsonBuffer out, long id) {
        out.raw(ID).number(id).raw(SRC).text(src).raw(DEST).text(dest()).raw(BODY).raw(body()).raw(END);
    }

    /** The body as text. */
    public String text() {
        return new String(body(), StandardCharsets.UTF_8);
    }
}
