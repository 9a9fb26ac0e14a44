package gcounter.daemon.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Logs why a listener can't accept a connection, because the client only sees a hang. Runs on its event loop. */
public final class AcceptFailures extends ChannelInboundHandlerAdapter {
    private final Log log;

    public AcceptFailures(Log log) {
        this.log = log;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.limited("accept", "A connection can't be accepted. Check the limit on open files (ulimit -Hn).",
                "address", context.channel().localAddress(), "reason", cause.getMessage());
        context.fireExceptionCaught(cause); // Netty then pauses the listener for a second
    }
}
