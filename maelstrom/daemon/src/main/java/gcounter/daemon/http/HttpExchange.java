package gcounter.daemon.http;

import gcounter.daemon.keyed.KeyedAdds;
import gcounter.daemon.server.Exchange;
import java.util.function.Function;

/**
 * Turns the flusher's replies into responses, and passes them to an {@link HttpRequestHandler}. The core refers to it
 * long after the connection has closed, so it lets go of the handler then. Flusher.
 */
final class HttpExchange implements Exchange, KeyedAdds.RepeatListener {
    private volatile HttpRequestHandler handler;
    /** Whether the next reply is that to a repeat. */
    private boolean isRepeat;

    HttpExchange(HttpRequestHandler handler) {
        this.handler = handler;
    }

    /** Drops all further replies. Any thread. */
    void detach() {
        handler = null;
    }

    @Override
    public void onRepeat() {
        isRepeat = true;
    }

    @Override
    public void addOk() {
        Response.Mark mark = isRepeat ? Response.Mark.REPEAT : Response.Mark.NONE;
        isRepeat = false;
        reply(request -> Response.json("{\"added\":" + request.delta() + '}', mark));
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
