package gcounter.node.handler;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.wire.LineFramer;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The handler of stdin: cuts the stream into lines and passes each to the {@link RequestHandler}. All lines that arrive
 * at once are one batch, and the flusher runs once for each batch. Run by one thread.
 */
public final class StdinHandler {
    /** Polling is bounded, because only {@code read()} detects the end of the stream. */
    private static final long LONGEST_POLL = TimeUnit.MILLISECONDS.toNanos(10);
    /**
     * After a read of so many bytes, more is waiting. The handler parses on, and the flusher's thread takes over. That
     * holds on one processor too, because a handler that blocks on stdout stalls a client that is still writing.
     */
    private static final int MUCH_INPUT = 1 << 14;

    private final RequestHandler handler;
    private final DutyCycle dutyCycle;
    private final IdleStrategy idle;
    private final LongSupplier clock;
    private final Warnings warnings;

    public StdinHandler(RequestHandler handler, DutyCycle dutyCycle, IdleStrategy idle, LongSupplier clock,
            Warnings warnings) {
        this.handler = handler;
        this.dutyCycle = dutyCycle;
        this.idle = idle;
        this.clock = clock;
        this.warnings = warnings;
    }

    /** Reads to the end of the stream. */
    public void run(InputStream in) throws IOException {
        LineFramer framer = new LineFramer(in);
        while (framer.next()) {
            serve(framer, in);
        }
    }

    /** This is not part of the loop in {@link #run}, because HotSpot interprets that for thousands of batches. */
    private void serve(LineFramer framer, InputStream in) throws IOException {
        handler.startBatch();
        batch(framer);
        handler.endBatch();
        if (framer.lastRead() >= MUCH_INPUT) {
            dutyCycle.wake();
        } else {
            dutyCycle.serve();
        }
        await(in);
    }

    /**
     * Handles the current line and all lines that arrived with it. The optimising compiler compiles a hot loop together
     * with the method around it. In {@link #serve}, that would include the whole flusher.
     */
    private void batch(LineFramer framer) throws IOException {
        do {
            if (framer.skippedLength() == 0) {
                handler.line(framer.buffer(), framer.offset(), framer.length());
            } else {
                warnings.warn("skipped a line of " + framer.skippedLength() + " bytes: a line may have "
                        + LineFramer.MAX_LINE);
            }
            handler.knownShapes(framer); // in a flood, this parses and submits most lines, and bypasses line()
        } while (framer.hasBufferedLine() && framer.next());
    }

    /** Polls for input, for a bounded time. Returns at once with {@link IdleStrategy#park}, which sleeps in a read. */
    void await(InputStream in) throws IOException {
        if (idle == IdleStrategy.park) {
            return;
        }
        long start = clock.getAsLong();
        while (in.available() == 0 && clock.getAsLong() - start < LONGEST_POLL) {
            idle.spinOrYield();
        }
    }
}
