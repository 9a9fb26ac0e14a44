package gcounter.bench.wholenode;

import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.MessageParser;
import gcounter.services.message.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Reads a node's output at little cost, so that the node has most of the machine. It passes on every call to the store,
 * and parses every error and the last other reply of each read. The remaining replies are only counted. One thread.
 *
 * <p>The JDK finds one character much faster than a word. A call has the q of {@code seq-kv}, and an error has the x of
 * {@code text}. The replies {@code add_ok} and {@code read_ok} have neither.
 */
final class NodeOutput {
    private static final int BUFFER = 1 << 16;

    private final InputStream in;
    private final String callStart;
    private final MessageParser parser;
    private final Consumer<String> onCall;
    private final Consumer<Reply> onReply;
    private final byte[] buffer = new byte[BUFFER];
    /** The length of the incomplete line at the start of the buffer. */
    private int incomplete;
    private long replies;

    NodeOutput(String node, InputStream in, Consumer<String> onCall, Consumer<Reply> onReply) {
        this.in = in;
        this.callStart = "{\"src\":\"" + node + "\",\"dest\":\"seq-kv\"";
        this.parser = new MessageParser(node);
        this.onCall = onCall;
        this.onReply = onReply;
    }

    /** The number of replies so far, errors included. */
    long replies() {
        return replies;
    }

    /** Waits for output, and handles its lines. Returns false at its end. */
    boolean read() throws IOException, MalformedMessageException {
        int count = in.read(buffer, incomplete, buffer.length - incomplete);
        if (count <= 0) {
            return false;
        }
        String text = new String(buffer, 0, incomplete + count, StandardCharsets.ISO_8859_1);
        int handled = handleLines(text);
        incomplete = text.length() - handled;
        System.arraycopy(buffer, handled, buffer, 0, incomplete);
        return true;
    }

    private int handleLines(String text) throws MalformedMessageException {
        int start = 0;
        int lastPlainReply = -1;
        int mark = nextMark(text, start);
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            if (mark < end) {
                handle(text, start);
                mark = nextMark(text, end);
            } else {
                replies++;
                lastPlainReply = start;
            }
            start = end + 1;
        }
        if (lastPlainReply >= 0) {
            parse(lastPlainReply, text.indexOf('\n', lastPlainReply));
        }
        return start;
    }

    private void handle(String text, int start) throws MalformedMessageException {
        int end = text.indexOf('\n', start);
        if (text.startsWith(callStart, start)) {
            onCall.accept(text.substring(start, end));
        } else {
            replies++;
            parse(start, end);
        }
    }

    private void parse(int start, int end) throws MalformedMessageException {
        onReply.accept(parser.parse(buffer, start, end).reply());
    }

    private static int nextMark(String text, int from) {
        return Math.min(find(text, 'q', from), find(text, 'x', from));
    }

    private static int find(String text, char letter, int from) {
        int index = text.indexOf(letter, from);
        return index < 0 ? text.length() : index;
    }
}
