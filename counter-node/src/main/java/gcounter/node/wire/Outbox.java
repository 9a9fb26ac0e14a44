package gcounter.node.wire;

import java.io.IOException;
import tools.jackson.core.io.JsonStringEncoder;

/** Takes the messages of a node: replies to clients, calls to seq-kv, gossip. Flusher. */
public interface Outbox {
    /** Sets the sender of all further messages. */
    void identify(String nodeId);

    void initOk(Client client, long inReplyTo);

    void addOk(Client client, long inReplyTo);

    void readOk(Client client, long inReplyTo, long value);

    /** An error reply with one of Maelstrom's codes. */
    void error(Client client, long inReplyTo, int code, String text);

    /** Sends a call to seq-kv. The start of its body is JSON that lacks the message id and the closing brace. */
    void call(byte[] bodyStart, long messageId);

    /** @param body JSON text */
    void send(String dest, String body);

    /**
     * Writes out all messages since the last call.
     *
     * @throws IOException when the output is closed
     */
    void flush() throws IOException;

    /** Sets a task that runs after each write before {@link #flush}. Such a write may have blocked for a long time. */
    default void afterEarlyWrite(Runnable task) {
        // An out-box that never blocks has no such writes.
    }

    /** The text as a JSON string, quotes included. */
    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
    }
}
