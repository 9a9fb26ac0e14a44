package gcounter.bench.wholenode;

import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.lab.program.LogFilter;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Copies a node's stderr to the fork's, and keeps its first lines for the message of a failure. Any thread. */
final class NodeErrors {
    private static final int KEPT_LINES = 3;
    private static final long PATIENCE_SECONDS = 5;

    private final Process node;
    private final List<String> firstLines = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    NodeErrors(Process node) {
        this.node = node;
    }

    /** Blocks until the node closes its stderr. */
    void copy() {
        try (BufferedReader lines = node.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String masked = LogFilter.INHERITED.mask(line);
                System.err.println(masked);
                if (firstLines.size() < KEPT_LINES) {
                    firstLines.add(masked);
                }
            }
        } catch (IOException _) {
            // The stream was closed during the read, which also means that the node has ended.
        } finally {
            closed.countDown();
        }
    }

    /** Returns the failure for a node that has closed its input or output, with the node's own message. */
    IllegalStateException ended() {
        boolean _ = Uninterruptibles.awaitUninterruptibly(closed, PATIENCE_SECONDS, TimeUnit.SECONDS);
        String message = firstLines.isEmpty() ? " without a message" : ": " + String.join(" ", firstLines);
        return new IllegalStateException("the node has ended" + message);
    }
}
