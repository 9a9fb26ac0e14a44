package gcounter.bench.baseline;

import gcounter.node.SystemClock;
import gcounter.node.handler.RequestHandler;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.Event;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.Client;
import gcounter.node.wire.ClientTable;
import gcounter.node.wire.LineFramer;
import gcounter.node.wire.RequestScanner;
import gcounter.node.wire.RequestSink;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;
import org.jctools.queues.MessagePassingQueue;

/**
 * Reads the input as the node does, and passes each message to a baseline at once. Used by one handler.
 *
 * <p>Lines that the scanner does not know go through the node's own {@link RequestHandler}, so that a baseline accepts
 * the same input. That handler can only write to an {@link Intake}. So this class has a private one, and drains it
 * after each line: reads come out in {@link #onRequest}, and all other messages in {@link #accept}.
 */
final class RequestLines implements MessagePassingQueue.Consumer<Event>, Lane.Sink {
    /** The baseline that takes the messages. */
    interface Receiver extends RequestSink {
        /** Any other message. */
        void event(Event event);
    }

    private static final LongSupplier CLOCK = new SystemClock();

    private final LineFramer framer;
    private final Receiver receiver;
    private final ClientTable clients = new ClientTable();
    private final RequestScanner scanner = new RequestScanner(clients);
    private final Intake parsed = new Intake(1, 2);
    private final Warnings warnings = new Warnings(System.err, CLOCK);
    // An intake defers every add until a flusher opens its gate. This one has no flusher, so adds become events.
    private final RequestHandler handler =
            new RequestHandler(new Submitter(parsed, parsed.lane(0), CLOCK, Integer.MAX_VALUE), warnings);
    private boolean initialised;

    RequestLines(InputStream in, Receiver receiver) {
        this.framer = new LineFramer(in);
        this.receiver = receiver;
    }

    /** Waits for a line; false at the end of the stream. */
    boolean await() throws IOException {
        boolean hasLine = framer.next();
        if (!hasLine) {
            warnings.flush();
        }
        return hasLine;
    }

    /** Passes on the current line, and all lines that arrived with it. */
    void pass() throws IOException {
        do {
            line(framer.buffer(), framer.offset(), framer.length());
            if (initialised) {
                framer.passKnownShapes(clients, receiver);
            }
        } while (framer.hasBufferedLine() && framer.next());
    }

    private void line(byte[] bytes, int offset, int length) {
        if (!initialised || !scanner.scan(bytes, offset, length)) {
            handler.startBatch();
            handler.line(bytes, offset, length);
            handler.endBatch();
            parsed.drain(this, this, 1);
            parsed.release();
            return;
        }
        switch (scanner.type()) {
            case ADD -> receiver.add(scanner.source(), scanner.messageId(), scanner.delta());
            case READ -> receiver.read(scanner.source(), scanner.messageId());
            case CAS_OK -> receiver.event(Event.Answer.done(scanner.source().name(), scanner.inReplyTo()));
        }
    }

    @Override
    public void onRequest(Client client, long messageId, long readAt, long delta) {
        receiver.read(client, messageId); // adds arrive as events
    }

    @Override
    public void accept(Event event) {
        if (event instanceof Event.DeferredAdd add) {
            parsed.gate().onDecided();
            receiver.add(add.client(), add.messageId(), add.delta());
            return;
        }
        initialised |= event instanceof Event.Init;
        receiver.event(event);
    }
}
