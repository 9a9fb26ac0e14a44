package gcounter.daemon.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;

/** A response before it is encoded. Immutable. */
record Response(HttpResponseStatus status, AsciiString type, String body, Mark mark) {
    /** Our own headers need no validation. */
    private static final HttpHeadersFactory HEADERS = DefaultHttpHeadersFactory.headersFactory().withValidation(false);
    /**
     * Also during the pause after a restore. A client such as {@code curl --retry} would sleep through a longer time,
     * and then repeat an add whose key the restore has erased.
     */
    private static final int RETRY_SECONDS = 1;
    private static final AsciiString REPLAYED = AsciiString.cached("idempotent-replayed");

    /** A header that does not follow from the status. */
    enum Mark {
        NONE,
        /** {@code Accept-Encoding}, which other 415s must not have (RFC 9110, 12.5.3). */
        REJECTS_CODING,
        /** {@code Idempotent-Replayed}: the add's key had counted before. */
        REPEAT
    }

    Response(HttpResponseStatus status, AsciiString type, String body) {
        this(status, type, body, Mark.NONE);
    }

    static Response json(String body) {
        return json(body, Mark.NONE);
    }

    static Response json(String body, Mark mark) {
        return new Response(HttpResponseStatus.OK, HttpHeaderValues.APPLICATION_JSON, body, mark);
    }

    FullHttpResponse encode(PendingRequest request, ByteBufAllocator allocator) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        HttpHeaders headers = HEADERS.newHeaders().set(HttpHeaderNames.CONTENT_TYPE, type)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, bytes.length)
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.DATE, Date.from(Instant.now()));
        boolean answersOptions = request.isOptions() && status.equals(HttpResponseStatus.OK);
        if (answersOptions || status.equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            headers.set(HttpHeaderNames.ALLOW, request.route().allowed());
        } else if (status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE)) {
            headers.setInt(HttpHeaderNames.RETRY_AFTER, RETRY_SECONDS);
        } else if (mark == Mark.REJECTS_CODING) {
            headers.set(HttpHeaderNames.ACCEPT_ENCODING, HttpHeaderValues.IDENTITY);
        } else if (mark == Mark.REPEAT) {
            headers.set(REPLAYED, "true");
        }
        ByteBuf content = request.isHead() ? Unpooled.EMPTY_BUFFER : allocator.buffer(bytes.length).writeBytes(bytes);
        return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, content, headers, EmptyHttpHeaders.INSTANCE);
    }
}
