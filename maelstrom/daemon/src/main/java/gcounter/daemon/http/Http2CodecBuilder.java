package gcounter.daemon.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Builds one server's codec that drops the body of a request whose headers it has not accepted. Such a request has
 * crossed the GOAWAY (RFC 9113, 6.8), is malformed (8.1.1), or exceeds the number of streams (5.1.2). The client learns
 * of that from the GOAWAY, or from the reset of its stream. Event loop.
 *
 * <p>Netty's own codec takes the body of such a request for data on a stream that has never existed. It closes the
 * connection then, and the accepted adds lose their responses.
 */
final class Http2CodecBuilder extends Http2FrameCodecBuilder {
    private int highestResetStream;

    Http2CodecBuilder() {
        gracefulShutdownTimeoutMillis(0); // as in forServer(). The builder overwrites a timeout set on the codec.
        connection(new DefaultHttp2Connection(true) {
            @Override
            public boolean streamMayHaveExisted(int streamId) {
                return goAwaySent() || streamId <= highestResetStream || super.streamMayHaveExisted(streamId);
            }
        });
    }

    @Override
    protected Http2FrameCodec build(Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder,
            Http2Settings settings) {
        return new Http2FrameCodec(encoder, decoder, settings, decoupleCloseAndGoAway(), flushPreface()) {
            @Override
            public ChannelFuture resetStream(ChannelHandlerContext context, int streamId, long errorCode,
                    ChannelPromise promise) {
                highestResetStream = Math.max(highestResetStream, streamId);
                return super.resetStream(context, streamId, errorCode, promise);
            }
        };
    }
}
