package gcounter.daemon.http;

import gcounter.daemon.server.Connection;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.HashSet;
import java.util.Set;

/**
 * Closes a connection of HTTP/2 after the client's {@code close_notify}, once its complete requests have their
 * responses. Runs on the connection's event loop.
 *
 * <p>It precedes the codec, so that its close sends no GOAWAY. OpenSSL reports an error if data arrives while it waits
 * for our {@code close_notify}.
 */
final class Http2HalfClose extends ChannelInboundHandlerAdapter {
    private final Http2FrameCodec codec;
    private final Connection connection;
    private final Set<Http2Stream> unanswered = new HashSet<>();

    Http2HalfClose(Http2FrameCodec codec, Connection connection) {
        this.codec = codec;
        this.connection = connection;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Http2Exception {
        if (SslCloseCompletionEvent.SUCCESS.equals(event)) {
            context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true); // a FIN may follow
            connection.afterReplyTimeout(() -> onTimeout(context));
            awaitResponses(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void awaitResponses(ChannelHandlerContext context) throws Http2Exception {
        codec.connection().forEachActiveStream(stream -> {
            if (stream.state() == Http2Stream.State.HALF_CLOSED_REMOTE) {
                unanswered.add(stream);
            }
            return true;
        });
        codec.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                if (unanswered.remove(stream)) {
                    closeIfAnswered(context);
                }
            }
        });
        closeIfAnswered(context);
    }

    private void closeIfAnswered(ChannelHandlerContext context) {
        if (unanswered.isEmpty()) {
            context.executor().execute(() -> closeAfterWrites(context)); // after the codec has flushed
        }
    }

    /** Waits for a slow reader, but not for flow control, because the client can't send a window update any more. */
    private void onTimeout(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            closeAfterWrites(context);
        } else {
            connection.afterReplyTimeout(() -> onTimeout(context));
        }
    }

    private static void closeAfterWrites(ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> context.close());
    }
}
