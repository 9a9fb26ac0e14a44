package gcounter.node.wire;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Cuts a byte stream into lines without copying them. {@link #next()} moves to the next line, which then has
 * {@link #length()} bytes at {@link #offset()} in {@link #buffer()}, until the following call.
 *
 * <p>A line ends at {@code '\n'}, or with the stream. A line above the limit is skipped, and {@link #skippedLength()}
 * reports it once. Used by one thread.
 */
public final class LineFramer {
    /** The longest line, in bytes, without its end. */
    public static final int MAX_LINE = 1 << 20;

    private static final int INITIAL_BUFFER = 1 << 16;
    /** The JDK reads up to this many bytes through its stack, and allocates memory for each larger read. */
    private static final int SMALL_READ = 1 << 13;
    /** Shorter reads have too few lines for the {@link ShapeScanner}, so the start does not load it. */
    private static final int READ_FOR_SHAPES = 1 << 12;

    private final InputStream in;
    private final int maxLine;
    private byte[] buffer;
    private int position;
    private int limit;
    private int scanned;
    private int offset;
    private int length;
    private long skipped;
    private boolean skipping;
    private boolean ended;
    /** Reads stay small until one of them is full. */
    private int readLimit = SMALL_READ;
    private int lastRead;
    /** Null until the first large read. */
    private ShapeScanner shapes;

    public LineFramer(InputStream in) {
        this(in, MAX_LINE);
    }

    LineFramer(InputStream in, int maxLine) {
        this.in = in;
        this.maxLine = maxLine;
        this.buffer = new byte[Math.min(INITIAL_BUFFER, maxLine + 1)];
    }

    /** Whether {@link #next()} has a whole line in its buffer, so that it will not wait. */
    public boolean hasBufferedLine() {
        return indexOfLineEnd() >= 0;
    }

    /**
     * Moves to the next line, and waits for input if there is none.
     *
     * @return false at the end of the stream
     */
    public boolean next() throws IOException {
        skipped = 0;
        int end = indexOfLineEnd();
        while (end < 0 && !ended) {
            fill();
            end = indexOfLineEnd();
        }
        boolean isLast = end < 0;
        if (isLast && position == limit && !skipping) {
            return false;
        }
        end = isLast ? limit : end;
        offset = position;
        position = isLast ? limit : end + 1;
        scanned = position;
        if (skipping) {
            skipping = false;
            skipped += end - offset;
            offset = end;
        }
        length = end - offset;
        return true;
    }

    /**
     * After a large read, passes the requests that follow the current line straight to the sink, for as long as they
     * have known shapes. {@link #next()} goes on after them.
     */
    public void passKnownShapes(ClientTable clients, RequestSink sink) {
        if (lastRead < READ_FOR_SHAPES) {
            return;
        }
        if (shapes == null) {
            shapes = new ShapeScanner(ShapeScanner.OtherMembers.SKIP);
        }
        position = shapes.scan(buffer, position, limit, clients, sink);
        scanned = position;
    }

    public byte[] buffer() {
        return buffer;
    }

    public int offset() {
        return offset;
    }

    public int length() {
        return length;
    }

    /** The length of the line that the last {@link #next()} has skipped; 0 if it skipped none. */
    public long skippedLength() {
        return skipped;
    }

    /** How many bytes the last read of the stream has returned. */
    public int lastRead() {
        return lastRead;
    }

    private int indexOfLineEnd() {
        byte[] bytes = buffer;
        for (int i = scanned; i < limit; i++) {
            if (bytes[i] == '\n') {
                scanned = i;
                return i;
            }
        }
        scanned = limit;
        return -1;
    }

    private void fill() throws IOException {
        if (skipping || limit - position > maxLine) {
            skipped += limit - position;
            skipping = true;
            position = limit;
        }
        if (position > 0) {
            System.arraycopy(buffer, position, buffer, 0, limit - position);
            limit -= position;
            scanned -= position;
            position = 0;
        }
        if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.min(buffer.length * 2, maxLine + 1));
        }
        int read = in.read(buffer, limit, Math.min(readLimit, buffer.length - limit));
        lastRead = read;
        if (read == SMALL_READ) {
            readLimit = Integer.MAX_VALUE;
        }
        if (read < 0) {
            ended = true;
        } else {
            limit += read;
        }
    }
}
