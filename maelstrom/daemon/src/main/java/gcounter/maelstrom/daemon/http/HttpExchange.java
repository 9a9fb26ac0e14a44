package gcounter.maelstrom.daemon.http;

import gcounter.maelstrom.daemon.Exchange;
import java.util.function.Function;

/**
 * Turns the flusher's replies into responses, and passes them to an {@link HttpRequestHandler}. The core refers to it
 * long after the connection has closed, so it lets go of the handler then. Flusher thread.
 */
final class HttpExchange implements Exchange {
    private volatile HttpRequestHandler handler;

    HttpExchange(HttpRequestHandler handler) {
        this.handler = handler;
    }

    /** Drops all further replies. Any thread. */
    void detach() {
        handler = null;
    }

    @Override
    public void addOk() {
        reply(request -> Response.json("{\"added\":" + request.delta() + '}'));
    }

    @Override
    public void readOk(long value) {
        reply(request -> Response.json("{\"value\":" + value + '}'));
    }

    @Override
    public void error(int code, String text) {
        reply(request -> Problem.ofError(code, text, request).response());
    }

    private void reply(Function<PendingRequest, Response> response) {
        HttpRequestHandler to = handler;
        if (to != null) {
            to.respondLater(response);
        }
    }
}
