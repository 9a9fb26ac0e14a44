package gcounter.node.handler;

import gcounter.node.flusher.DutyCycle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * A node's input. The handler reads it, and any thread may close it.
 *
 * <p>A close rejects further reads, but does not cancel one that waits. A {@code FileChannel} could cancel the read,
 * but costs more CPU time for each request while the JVM is cold.
 */
public final class Stdin extends InputStream implements DutyCycle.Input {
    private static final int LONGEST_PEEK = 1 << 13;

    private final InputStream in;
    /** The bytes that {@link #peek} has taken; null once they are read. */
    private ByteArrayInputStream peeked;
    /** A terminal reports its end once, for Ctrl-D, and lets the next read wait again. */
    private boolean ended;
    private volatile boolean reading;
    private volatile boolean closed;

    public Stdin(InputStream in) {
        this.in = in;
    }

    /** Waits for the first line, and returns all that has arrived, up to 8 KiB. The first reads return it again. */
    public byte[] peek() throws IOException {
        byte[] arrived = new byte[LONGEST_PEEK];
        int length = 0;
        int read;
        do {
            read = Math.max(0, take(arrived, length, arrived.length - length));
            length += read;
        } while (read > 0 && !hasLineFeed(arrived, length));
        peeked = length == 0 ? null : new ByteArrayInputStream(arrived, 0, length);
        return Arrays.copyOf(arrived, length);
    }

    private static boolean hasLineFeed(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            if (bytes[i] == '\n') {
                return true;
            }
        }
        return false;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (peeked == null) {
            return take(bytes, offset, length);
        }
        int read = peeked.read(bytes, offset, length);
        if (peeked.available() == 0) {
            peeked = null;
        }
        return read;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    private int take(byte[] bytes, int offset, int length) throws IOException {
        if (closed) {
            throw new IOException("the node is ending"); // at an end of the stream, half a line would count as a line
        }
        reading = true;
        try {
            int read = ended ? -1 : in.read(bytes, offset, length);
            ended = read < 0;
            return read;
        } finally {
            reading = false;
        }
    }

    @Override
    public int available() throws IOException {
        return (peeked == null ? 0 : peeked.available()) + in.available();
    }

    @Override
    public void close() {
        closed = true;
    }

    /** Whether somebody has closed it. The end of the stream does not. */
    public boolean isClosed() {
        return closed;
    }

    @Override
    public boolean isReading() {
        return reading;
    }
}
