package gcounter.daemon.http;

import gcounter.daemon.server.ClientJson;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;

/**
 * The problem details (RFC 9457) of a failed request. The status is all that a program needs, so the type is blank and
 * the title is the name of the status. Immutable.
 *
 * @param detail        a sentence for people
 * @param rejectsCoding whether the content coding of the request is the reason
 */
record Problem(HttpResponseStatus status, String detail, boolean rejectsCoding) {
    // RFC 9110 has renamed these, and Netty has the older names.
    static final HttpResponseStatus CONTENT_TOO_LARGE = new HttpResponseStatus(413, "Content Too Large");
    static final HttpResponseStatus URI_TOO_LONG = new HttpResponseStatus(414, "URI Too Long");
    static final HttpResponseStatus UNPROCESSABLE_CONTENT = new HttpResponseStatus(422, "Unprocessable Content");

    static final Problem TOO_MANY_CLIENTS = new Problem(HttpResponseStatus.SERVICE_UNAVAILABLE,
            "there are too many clients");
    static final Problem STALLED = new Problem(HttpResponseStatus.SERVICE_UNAVAILABLE,
            "the flusher or an event loop has work but takes no turn; restart the node");
    static final Problem NO_KEY = new Problem(HttpResponseStatus.BAD_REQUEST,
            "an add needs the header Idempotency-Key with a value of its own, such as a UUID, because libraries and "
            + "proxies repeat requests by themselves (see --allow-adds-without-keys); nothing was added");

    private static final AsciiString PROBLEM = AsciiString.cached("application/problem+json");

    Problem(HttpResponseStatus status, String detail) {
        this(status, detail, false);
    }

    static Problem ofCoding(String detail) {
        return new Problem(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, detail, true);
    }

    static Problem ofHost(String host) {
        return new Problem(HttpResponseStatus.MISDIRECTED_REQUEST, "without TLS, Host has to be localhost or an "
                + "address on loopback, and not " + ClientJson.excerpt(host) + "; --allow-host adds a name");
    }

    /** Translates one of Maelstrom's errors. */
    static Problem ofError(int code, String text, PendingRequest request) {
        return switch (code) {
            case ErrorCode.TIMED_OUT -> new Problem(HttpResponseStatus.GATEWAY_TIMEOUT, text
                    + (request.route() != Route.ADD || request.hasKey() ? ""
                    : "; with an Idempotency-Key it could be repeated without counting twice"));
            case ErrorCode.TEMPORARILY_UNAVAILABLE -> new Problem(HttpResponseStatus.SERVICE_UNAVAILABLE, text);
            case ErrorCode.MALFORMED_REQUEST -> new Problem(HttpResponseStatus.BAD_REQUEST, text);
            case ErrorCode.PRECONDITION_FAILED -> new Problem(UNPROCESSABLE_CONTENT, text);
            default -> new Problem(HttpResponseStatus.INTERNAL_SERVER_ERROR, text);
        };
    }

    Response response() {
        String json = "{\"type\":\"about:blank\",\"title\":" + Outbox.quote(status.reasonPhrase()) + ",\"status\":"
                + status.code() + ",\"detail\":" + Outbox.quote(detail) + '}';
        return new Response(status, PROBLEM, json, rejectsCoding ? Response.Mark.REJECTS_CODING : Response.Mark.NONE);
    }
}
