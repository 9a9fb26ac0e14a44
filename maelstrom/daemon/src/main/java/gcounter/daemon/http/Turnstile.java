package gcounter.daemon.http;

import gcounter.daemon.server.Connection;
import gcounter.daemon.server.MemoryAccount;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Holds back the pipelined requests of HTTP/1.1 until the handler is ready for the next one. Netty's
 * {@code FlowControlHandler} would switch reading off and on for each request. Runs on the connection's event loop.
 */
final class Turnstile extends ChannelInboundHandlerAdapter {
    /** While this many parts of requests wait, the connection is not read. */
    private static final int MOST_HELD = 32;

    private final HttpRequestHandler requests;
    private final Queue<Object> held = new ArrayDeque<>(2);
    private final DecodedBytes heldBytes;
    /** The headers that the decoder has parsed but not passed on yet. */
    private final DecodedBytes decoderBytes;
    /** Whether the client has closed its sending side, and the connection has yet to be closed. */
    private boolean closesWhenAnswered;

    Turnstile(HttpRequestHandler requests, MemoryAccount account) {
        this.requests = requests;
        heldBytes = new DecodedBytes(account);
        decoderBytes = new DecodedBytes(account);
    }

    /** Makes the decoder report each header, because a client may never finish them. */
    HttpHeadersFactory counting(DefaultHttpHeadersFactory factory) {
        return factory.withNameValidator(name -> {
            factory.getNameValidator().validateName(name);
            decoderBytes.add(DecodedBytes.PART);
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        requests.onReady(() -> release(context));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        decoderBytes.clear();
        heldBytes.add(DecodedBytes.of(message));
        held.add(message);
        release(context);
    }

    /** A client that closes its sending side still gets the responses to its complete requests. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (Connection.endsInput(event)) {
            closesWhenAnswered = true;
            release(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void release(ChannelHandlerContext context) {
        while (!held.isEmpty() && requests.isReady()) {
            Object message = held.remove();
            heldBytes.add(-DecodedBytes.of(message));
            context.fireChannelRead(message);
        }
        Channel channel = context.channel();
        channel.config().setAutoRead(requests.isReady() || held.size() < MOST_HELD && channel.isWritable());
        if (closesWhenAnswered && held.isEmpty() && !requests.owesResponse()) {
            closesWhenAnswered = false;
            context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        held.forEach(ReferenceCountUtil::release);
        held.clear();
        context.fireChannelInactive();
    }
}
