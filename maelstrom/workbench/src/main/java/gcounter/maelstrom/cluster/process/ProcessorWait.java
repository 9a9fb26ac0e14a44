package gcounter.maelstrom.cluster.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Reads how long one thread has waited for a processor. It keeps the thread's {@code schedstat} open and allocates
 * nothing, so that a duty cycle can afford it. Only the thread that it measures may call it.
 */
public final class ProcessorWait implements AutoCloseable {
    /** The reading on a system that does not report the wait. */
    public static final long UNKNOWN = -1;

    private static final int LONGEST_LINE = 64;

    private final Path schedstat;
    private final byte[] line = new byte[LONGEST_LINE];
    /** Null before the first reading. Unlike a channel, it stays open when the thread is interrupted. */
    private RandomAccessFile file;
    private boolean isMissing;

    /** Measures the thread that first calls {@link #nanos}. */
    public ProcessorWait() {
        this(Path.of("/proc/thread-self/schedstat"));
    }

    ProcessorWait(Path schedstat) {
        this.schedstat = schedstat;
    }

    /** Returns the wait since the thread began, in nanoseconds, or {@link #UNKNOWN}. */
    public long nanos() {
        if (isMissing) {
            return UNKNOWN;
        }
        try {
            if (file == null) {
                file = new RandomAccessFile(schedstat.toFile(), "r");
            }
            file.seek(0);
            return parse(file.read(line));
        } catch (IOException _) {
            isMissing = true;
            return UNKNOWN;
        }
    }

    /** The line has the time on a processor, the wait, and the number of turns: 0 if the kernel doesn't count. */
    private long parse(int length) {
        return field(2, length) == 0 ? UNKNOWN : field(1, length);
    }

    private long field(int index, int length) {
        long number = 0;
        int spaces = 0;
        for (int i = 0; i < length; i++) {
            if (line[i] == ' ' || line[i] == '\n') {
                spaces++;
            } else if (spaces == index) {
                number = number * 10 + line[i] - '0';
            }
        }
        return number;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException _) {
            // Ignored, because nothing was written.
        }
    }
}
