package gcounter.maelstrom.cluster.process;

import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads a node's stdout on a thread of its own: frames lines, parses them, and puts all messages of one read
 * into the inbox together.
 */
public final class StdoutReader implements Runnable {
    /** A longer line is reported as unparsable and skipped. */
    static final int LONGEST_LINE = 1 << 26;

    private static final int CHUNK = 1 << 16;
    private static final int SHOWN = 200;

    private final int node;
    private final int incarnation;
    private final InputStream in;
    private final MessageParser parser;
    private final Inbox inbox;
    private final boolean isTolerant;
    private boolean lastEndedWithReturn;
    private byte[] buffer = new byte[CHUNK];
    private int filled;
    private long readAt;
    private boolean skipping;
    /** The number of bytes since the last line feed, for other threads; -1 before the first byte. */
    private volatile int unfinished = -1;

    /**
     * @param incarnation which of the node's processes this is
     * @param isTolerant  whether to accept the flawed lines that Maelstrom accepts
     */
    public StdoutReader(int node, int incarnation, String name, InputStream in, Inbox inbox, boolean isTolerant) {
        this.node = node;
        this.incarnation = incarnation;
        this.in = in;
        this.parser = new MessageParser(name);
        this.inbox = inbox;
        this.isTolerant = isTolerant;
    }

    @Override
    public void run() {
        try {
            for (int read = read(); read >= 0; read = read()) {
                readAt = System.nanoTime();
                int searched = filled;
                filled += read;
                lines(searched);
                unfinished = filled;
            }
        } catch (IOException _) {
            // Reading from a killed process may fail. NodeProcess reports the exit.
        }
        if (filled > 0) {
            List<Message> last = new ArrayList<>();
            line(0, filled, last);
            send(last);
        }
    }

    /**
     * Returns the start of the unfinished line, or null if the node has printed nothing. Any thread may call it. The
     * text may be garbled by a concurrent read, so use it only in error messages.
     */
    String unfinishedLine() {
        int length = unfinished;
        return length < 0 ? null : new String(buffer, 0, Math.min(length, SHOWN), StandardCharsets.UTF_8);
    }

    private int read() throws IOException {
        if (filled == buffer.length) {
            if (filled >= LONGEST_LINE) {
                unparsable("a line of more than " + LONGEST_LINE + " bytes", 0, SHOWN, false);
                filled = 0;
                skipping = true;
            } else {
                buffer = Arrays.copyOf(buffer, filled * 2);
            }
        }
        return in.read(buffer, filled, buffer.length - filled);
    }

    private void lines(int searched) {
        List<Message> messages = new ArrayList<>();
        int start = 0;
        for (int i = searched; i < filled; i++) {
            if (endsLine(buffer[i])) {
                boolean completesCrLf = lastEndedWithReturn && i == start && buffer[i] == '\n';
                if (!completesCrLf) {
                    line(start, i, messages);
                }
                lastEndedWithReturn = buffer[i] == '\r';
                start = i + 1;
            }
        }
        System.arraycopy(buffer, start, buffer, 0, filled - start);
        filled -= start;
        send(messages);
    }

    /** The first comparison rules out nearly all bytes. */
    private boolean endsLine(byte value) {
        return value <= '\r' && (value == '\n' || isTolerant && value == '\r');
    }

    private void line(int from, int to, List<Message> messages) {
        if (skipping) {
            skipping = false;
            return;
        }
        try {
            messages.add(parser.parse(buffer, from, to));
        } catch (MalformedMessageException e) {
            Optional<Message> tolerated = TolerantParser.parse(parser, buffer, from, to);
            if (isTolerant && tolerated.isPresent()) {
                messages.add(tolerated.get());
                return;
            }
            send(new ArrayList<>(messages));
            messages.clear();
            unparsable(e.getMessage(), from, to, tolerated.isPresent());
        }
    }

    private void unparsable(String reason, int from, int to, boolean isTolerated) {
        String line = new String(buffer, from, Math.min(to - from, SHOWN), StandardCharsets.UTF_8);
        inbox.put(new NodeEvent.Unparsable(node, incarnation, line, reason, isTolerated));
    }

    private void send(List<Message> messages) {
        if (!messages.isEmpty()) {
            inbox.put(new NodeEvent.Sent(node, incarnation, messages, readAt));
        }
    }
}
