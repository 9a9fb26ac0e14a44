package gcounter.node.wire;

import static gcounter.node.wire.ByteBuilder.utf8;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Encodes messages into one buffer, which {@link #flush()} writes with a single call. Near 64 KiB it writes earlier.
 * While nobody reads a full pipe, the write blocks: that is the back-pressure. Used by the flusher.
 */
public final class StreamOutbox implements Outbox {
    private static final int INITIAL_BUFFER = 1 << 16;
    /** A write of this size fits into a pipe, so the flusher encodes the next part while the reader takes this one. */
    private static final int FULL_BUFFER = INITIAL_BUFFER - 512;
    /** A write of so many bytes is the sign of a flood. */
    private static final int LARGE_WRITE = 1 << 12;

    static final byte[] REPLY = utf8(",\"body\":{\"in_reply_to\":");
    static final byte[] ADD_OK = utf8(",\"type\":\"add_ok\"}}\n");
    private static final byte[] INIT_OK = utf8(",\"type\":\"init_ok\"}}\n");
    static final byte[] READ_OK = utf8(",\"type\":\"read_ok\",\"value\":");
    private static final byte[] ERROR = utf8(",\"type\":\"error\",\"code\":");
    private static final byte[] TEXT = utf8(",\"text\":");
    static final byte[] END = utf8("}}\n");
    private static final byte[] CALL = utf8("\"seq-kv\",\"body\":");
    private static final byte[] CALL_ID = utf8(",\"msg_id\":");

    private final OutputStream out;
    private final ByteBuilder buffer = new ByteBuilder(INITIAL_BUFFER);
    /** The error of an earlier write; the next flush throws it. */
    private IOException failure;
    private String sender;
    /** The start of each message, up to the receiver's name. */
    private byte[] header;
    /** Null until there is a flood, so that the start does not load it. */
    private ReplyEncoder encoder;
    /** Null if there is no such task. */
    private Runnable afterEarlyWrite;
    private long replies;
    private volatile long repliesWritten;

    public StreamOutbox(OutputStream out) {
        this.out = out;
        identify("");
    }

    @Override
    public void identify(String nodeId) {
        if (!nodeId.equals(sender)) { // each refusal names the node, and must not cost a flood its encoder
            sender = nodeId;
            header = utf8("{\"src\":" + Outbox.quote(nodeId) + ",\"dest\":");
            encoder = null;
        }
    }

    @Override
    public void initOk(Client client, long inReplyTo) {
        reply(client, inReplyTo).append(INIT_OK);
        endReply();
    }

    @Override
    public void addOk(Client client, long inReplyTo) {
        if (encoder == null || inReplyTo < 0) {
            reply(client, inReplyTo).append(ADD_OK);
        } else {
            encoder.addOk(client, inReplyTo);
        }
        endReply();
    }

    @Override
    public void readOk(Client client, long inReplyTo, long value) {
        if (encoder == null || inReplyTo < 0 || value < 0) {
            reply(client, inReplyTo).append(READ_OK).append(value).append(END);
        } else {
            encoder.readOk(client, inReplyTo, value);
        }
        endReply();
    }

    @Override
    public void error(Client client, long inReplyTo, int code, String text) {
        reply(client, inReplyTo).append(ERROR).append(code).append(TEXT).append(utf8(Outbox.quote(text))).append(END);
        endReply();
    }

    @Override
    public void call(byte[] bodyStart, long messageId) {
        message().append(CALL).append(bodyStart).append(CALL_ID).append(messageId).append(END);
        writeIfFull();
    }

    @Override
    public void send(String dest, String body) {
        message().append(utf8(Outbox.quote(dest) + ",\"body\":" + body + "}\n"));
        writeIfFull();
    }

    @Override
    public void afterEarlyWrite(Runnable task) {
        afterEarlyWrite = task;
    }

    /** How many replies the stream has taken. Those of a write that still blocks do not count. Any thread. */
    public long repliesWritten() {
        return repliesWritten;
    }

    /** {@inheritDoc} Blocks while nobody reads the output. */
    @Override
    public void flush() throws IOException {
        if (buffer.length() > 0) {
            write();
        }
        if (failure != null) {
            throw failure;
        }
    }

    private ByteBuilder reply(Client client, long inReplyTo) {
        return message().append(client.quoted()).append(REPLY).append(inReplyTo);
    }

    private ByteBuilder message() {
        return buffer.append(header);
    }

    private void endReply() {
        replies++;
        writeIfFull();
    }

    /** Follows a message, so that no reply is encoded after a stall and by a decision from before it. */
    private void writeIfFull() {
        if (buffer.length() > FULL_BUFFER) {
            writeEarly();
        }
    }

    private void writeEarly() {
        write();
        if (afterEarlyWrite != null) {
            afterEarlyWrite.run();
        }
    }

    private void write() {
        if (encoder == null && buffer.length() >= LARGE_WRITE) {
            encoder = new ReplyEncoder(buffer, header);
        }
        try {
            buffer.writeTo(out);
            out.flush();
            if (failure == null) {
                repliesWritten = replies;
            }
        } catch (IOException e) {
            failure = e;
        }
    }
}
