package gcounter.node;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.Extension;
import gcounter.node.flusher.Flusher;
import gcounter.node.handler.RequestHandler;
import gcounter.node.handler.StdinHandler;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.StreamOutbox;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The parts of a node, connected: handler, hand-over, flusher and output. A process has the real instance, and for a
 * moment a private one for its rehearsal. The thread that calls {@link #serve} is the handler.
 */
final class NodeInstance {
    /** How long the end waits for the output. After that time, no client waits for a reply any more. */
    private static final long END_JOIN_MILLIS = 5_000;

    final Flusher flusher;
    final DutyCycle dutyCycle;
    final Warnings warnings;
    private final StreamOutbox outbox;
    private final Submitter submitter;
    private final StdinHandler handler;
    private final Thread flusherThread;

    /**
     * @param lane      the handler's end of the hand-over
     * @param input     is closed before the last turn; null if the node ends only after its input
     * @param onFailure is called with the reason when the node can't go on
     */
    NodeInstance(NodeOptions options, HandOver intake, HandOver.Writer lane, DutyCycle.Input input, OutputStream out,
            PrintStream err, LongSupplier clock, Consumer<String> onFailure) {
        Random random = new Random(Seed.draw());
        warnings = new Warnings(err, clock);
        outbox = new StreamOutbox(out);
        submitter = new Submitter(intake, lane, clock, options.maxWaiting);
        flusher = new Flusher(intake, outbox, clock, random, options.flusherSettings(), Extension.NONE);
        dutyCycle = new DutyCycle(flusher, intake, options.flusher, options.idle, input, onFailure);
        handler = new StdinHandler(new RequestHandler(submitter, warnings), dutyCycle, options.idle, clock, warnings);
        flusherThread = new Thread(dutyCycle, "flusher");
    }

    /** Starts the flusher's thread. */
    void start() {
        flusherThread.start();
    }

    /** Reads the input to its end. */
    void serve(InputStream in) throws IOException {
        handler.run(in);
    }

    /** Ends the flusher, and returns whether it has written all its output in time. Any thread. */
    boolean end(DutyCycle.End how) {
        dutyCycle.end(how);
        try {
            flusherThread.join(END_JOIN_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return !flusherThread.isAlive();
    }

    /** How many requests the handler has read. */
    long requests() {
        return submitter.requests();
    }

    /** How many of them have no reply in the output. */
    long unanswered() {
        return Math.max(0, requests() - outbox.repliesWritten());
    }
}
