package gcounter.node.handler;

import gcounter.node.intake.Submitter;
import gcounter.node.wire.Client;
import gcounter.node.wire.ClientTable;
import gcounter.node.wire.LineFramer;
import gcounter.node.wire.RequestScanner;

/**
 * The first half of the hot path: parses a line and submits its request. The scanner parses {@code add}, {@code read}
 * and {@code cas_ok}; all other lines go to the {@link SlowPath}. Used by one handler.
 *
 * <pre>{@code
 * requestHandler.startBatch();
 * requestHandler.line(bytes, offset, length);              // for each line that has arrived
 * requestHandler.endBatch();
 * }</pre>
 */
public final class RequestHandler {
    private final Submitter submitter;
    private final ClientTable clients = new ClientTable();
    private final RequestScanner scanner = new RequestScanner(clients);
    private final SlowPath slowPath;

    /** @param warnings for lines that are not messages */
    public RequestHandler(Submitter submitter, Warnings warnings) {
        this.submitter = submitter;
        this.slowPath = new SlowPath(warnings);
    }

    /** Sets the time of arrival of the lines that follow. */
    public void startBatch() {
        submitter.startBatch();
    }

    /** Publishes the requests of the batch. */
    public void endBatch() {
        submitter.endBatch();
    }

    /** Handles the lines after the framer's current one, for as long as they are requests of known shapes. */
    void knownShapes(LineFramer framer) {
        if (submitter.isInitialised()) {
            framer.passKnownShapes(clients, submitter);
        }
    }

    /** Handles one line, whatever it holds. Bad input costs one error reply or one warning. */
    public void line(byte[] bytes, int offset, int length) {
        if (!submitter.isInitialised() || !scanner.scan(bytes, offset, length)) {
            slowPath.line(submitter, bytes, offset, length);
            return;
        }
        Client source = scanner.source();
        switch (scanner.type()) {
            case ADD -> submitter.add(source, scanner.messageId(), scanner.delta());
            case READ -> submitter.read(source, scanner.messageId());
            case CAS_OK -> submitter.done(source, scanner.inReplyTo());
        }
    }
}
