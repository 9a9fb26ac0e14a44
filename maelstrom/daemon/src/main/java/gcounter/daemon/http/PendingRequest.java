package gcounter.daemon.http;

import gcounter.daemon.server.ClientJson;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;

/**
 * The parts of a request that its response needs. Headers and body are left out, because they can be large. Immutable.
 *
 * @param route      null for an unknown path
 * @param isComplete false for a malformed or oversized request, of which more may arrive
 * @param readAt     nanoseconds
 */
record PendingRequest(Route route, HttpVersion version, HttpMethod method, boolean isComplete, long delta,
                      boolean hasKey, long readAt) {
    static PendingRequest of(Request request) {
        HttpRequest message = request.message();
        return new PendingRequest(request.route(), message.protocolVersion(), message.method(),
                message.decoderResult().isSuccess(),
                ClientJson.isCount(request.delta()) ? request.delta().longValue() : 0,
                !request.key().isMissingNode(), System.nanoTime());
    }

    boolean isHead() {
        return method.equals(HttpMethod.HEAD);
    }

    boolean isOptions() {
        return method.equals(HttpMethod.OPTIONS);
    }
}
