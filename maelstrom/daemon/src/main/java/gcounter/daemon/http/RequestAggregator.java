package gcounter.daemon.http;

import gcounter.daemon.server.MemoryAccount;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.util.ReferenceCountUtil;

/**
 * Joins the head and the body of a request. It passes on an oversized request at once, marked as failed, and drops the
 * rest of its body. Runs on the connection's event loop.
 */
final class RequestAggregator extends HttpObjectAggregator {
    private final DecodedBytes held;

    RequestAggregator(int maxBody, MemoryAccount account) {
        super(maxBody);
        held = new DecodedBytes(account);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (message instanceof LastHttpContent) {
            held.clear();
        } else {
            held.add(DecodedBytes.of(message));
        }
        super.channelRead(context, message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) throws Exception {
        held.clear();
        super.handlerRemoved(context);
    }

    /** Answers {@code Expect: 100-continue} if the body fits. */
    @Override
    protected Object newContinueResponse(HttpMessage start, int maxBody, ChannelPipeline pipeline) {
        return HttpUtil.is100ContinueExpected(start) && HttpUtil.getContentLength(start, 0L) <= maxBody
                ? new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER)
                : null;
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        oversized.setDecoderResult(DecoderResult.failure(new TooLongHttpContentException("a body may have "
                + maxContentLength() + " bytes")));
        context.fireChannelRead(ReferenceCountUtil.retain(oversized));
    }
}
