package gcounter.services.lines;

import com.google.common.net.HostAndPort;
import gcounter.services.hosts.HostNames;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An outgoing connection to a node, which reconnects when it breaks. Runs on its event loop. */
public abstract class NodeLink extends ChannelInboundHandlerAdapter {
    /** How long a connection, and then the first answer, may take. */
    protected static final int PATIENCE_MILLIS = 5_000;

    private static final int FIRST_PAUSE_MILLIS = 200;
    private static final int LONGEST_LINE = 1 << 20;

    protected final String node;
    protected final HostAndPort address;
    protected final EventLoop loop;
    private final SslContext tls;
    private String problem = "";
    private int pauseMillis = FIRST_PAUSE_MILLIS;

    /**
     * @param node the other side, whose certificate has to have this name
     * @param tls  null for none
     */
    protected NodeLink(String node, HostAndPort address, EventLoop loop, SslContext tls) {
        this.node = node;
        this.address = address;
        this.loop = loop;
        this.tls = tls;
    }

    /** Called when the connection is open, and its TLS handshake is complete. */
    protected abstract void up(Channel channel);

    /** Called when an attempt has failed or the connection is lost. Another attempt follows. */
    protected abstract void down(String reason);

    /** Receives a line from the node. */
    protected abstract void line(byte[] bytes, int offset, int length);

    /** The pause between attempts doubles up to this. By default it stays short, as a measurement needs it. */
    protected int maxPauseMillis() {
        return FIRST_PAUSE_MILLIS;
    }

    /** Connects, and keeps reconnecting until the loop shuts down. */
    public final void connect() {
        CompletableFuture<List<InetAddress>> found = new CompletableFuture<>();
        HostNames.resolve(address.getHost(), found::complete);
        found.thenAcceptAsync(this::onResolved, loop); // a loop that has shut down drops the result
    }

    private void onResolved(List<InetAddress> addresses) {
        if (addresses.isEmpty()) {
            again(HostNames.UNKNOWN);
        } else {
            open(addresses.getFirst());
        }
    }

    private void open(InetAddress host) {
        ChannelFuture attempt = new Bootstrap().group(loop).channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, PATIENCE_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            channel.pipeline().addLast(tls.newHandler(channel.alloc(), node, address.getPort()));
                        }
                        LineSplitter lines = new LineSplitter(LONGEST_LINE, NodeLink.this::onLine);
                        channel.pipeline().addLast(lines, NodeLink.this);
                    }
                }).connect(host, address.getPort());
        if (attempt.isDone()) {
            retryIfFailed(attempt); // without a socket, Netty would start a thread for a listener
        } else {
            attempt.addListener(done -> retryIfFailed(attempt));
        }
    }

    private void retryIfFailed(ChannelFuture attempt) {
        if (!attempt.isSuccess()) {
            again(reason(attempt.cause()));
        }
    }

    /** Only an answer ends the back-off, because a node rejects a certificate or a peer after the handshake. */
    private void onLine(byte[] bytes, int offset, int length) {
        line(bytes, offset, length);
        if (problem.isEmpty()) {
            pauseMillis = FIRST_PAUSE_MILLIS;
        }
    }

    private void again(String reason) {
        problem = "";
        down(reason);
        if (!loop.isShuttingDown()) {
            loop.schedule(this::connect, pauseMillis, TimeUnit.MILLISECONDS);
            pauseMillis = Math.min(2 * pauseMillis, maxPauseMillis());
        }
    }

    @Override
    public final boolean isSharable() {
        return true; // one channel follows the other
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (tls == null) {
            up(context.channel());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            up(context.channel());
        } else if (SslCloseCompletionEvent.SUCCESS.equals(event)) {
            context.close();
        }
    }

    /** Notes why the connection is about to end. */
    protected final void fail(String why) {
        problem = why;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(reason(cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause));
        context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        again(problem.isEmpty() ? "the connection is lost" : problem);
    }

    private static String reason(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
