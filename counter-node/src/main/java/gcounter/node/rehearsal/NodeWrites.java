package gcounter.node.rehearsal;

import java.io.ByteArrayOutputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;

/** The output of a rehearsal, until the script takes it. The flusher writes whole lines, on any thread. */
final class NodeWrites extends ByteArrayOutputStream {
    /** After so many batches without output, the node is behind: its flusher runs on another thread. */
    private static final int MOST_SILENT_BATCHES = 4;
    private static final long WAIT_MILLIS = 1;

    private int silentBatches;

    @Override
    public synchronized void flush() {
        notifyAll();
    }

    /** Takes what the node has written since the last batch, and waits briefly for a node that is behind. */
    @SuppressWarnings("WaitNotInLoop") // an early wake-up only brings the next batch sooner
    synchronized String take() throws InterruptedIOException {
        if (size() == 0 && silentBatches >= MOST_SILENT_BATCHES) {
            try {
                wait(WAIT_MILLIS);
            } catch (InterruptedException _) {
                throw new InterruptedIOException();
            }
        }
        silentBatches = size() == 0 ? silentBatches + 1 : 0;
        String lines = toString(StandardCharsets.ISO_8859_1);
        reset();
        return lines;
    }
}
