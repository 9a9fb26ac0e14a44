package gcounter.daemon.http;

import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;

/**
 * Builds a server's codec that ignores a request which has crossed its GOAWAY (RFC 9113, 6.8). The client learns from
 * the GOAWAY that it may repeat that request.
 *
 * <p>Netty's own codec takes the body of such a request for data on a stream that has never existed. It closes the
 * connection then, and the accepted adds lose their responses.
 */
final class Http2CodecBuilder extends Http2FrameCodecBuilder {
    Http2CodecBuilder() {
        gracefulShutdownTimeoutMillis(0); // as in forServer()
        connection(new DefaultHttp2Connection(true) {
            @Override
            public boolean streamMayHaveExisted(int streamId) {
                return goAwaySent() || super.streamMayHaveExisted(streamId);
            }
        });
    }
}
