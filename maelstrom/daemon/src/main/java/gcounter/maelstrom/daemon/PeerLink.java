package gcounter.maelstrom.daemon;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.remote.NodeLink;
import gcounter.node.wire.Outbox;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.charset.StandardCharsets;

/**
 * The outgoing connection to a peer. It drops messages while the peer is down or slow, because later gossip replaces
 * them. Runs on its event loop, except for {@link #send}.
 */
final class PeerLink extends NodeLink {
    /** For how many seconds a peer may be silent. An idle peer pings more often than that. */
    static final int SILENCE = 15;
    static final byte[] PONG = "{\"src\":\"\",\"dest\":\"\",\"body\":{\"type\":\"pong\"}}\n"
            .getBytes(StandardCharsets.US_ASCII);

    private static final int PING_SECONDS = 5;
    private static final int MAX_PAUSE_MILLIS = 1000;

    private final String self;
    private final Log log;
    /** Null while the peer is down. */
    private volatile Channel channel;

    /** @param tls null for none */
    PeerLink(String self, String peer, HostAndPort address, EventLoop loop, SslContext tls, Log log) {
        super(peer, address, loop, tls);
        this.self = self;
        this.log = log;
    }

    boolean isUp() {
        return channel != null;
    }

    /** Sends a message, or drops it. Flusher thread. */
    void send(String body) {
        Channel to = channel;
        if (to != null && to.isWritable()) {
            to.eventLoop().execute(() -> write(to, body));
        }
    }

    private void write(Channel to, String body) {
        String line = "{\"src\":" + Outbox.quote(self) + ",\"dest\":" + Outbox.quote(node) + ",\"body\":" + body
                + "}\n";
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        to.writeAndFlush(to.alloc().buffer(bytes.length).writeBytes(bytes));
    }

    private void ping(Channel to) {
        write(to, "{\"type\":\"ping\"}");
    }

    @Override
    protected int maxPauseMillis() {
        return MAX_PAUSE_MILLIS;
    }

    @Override
    protected void up(Channel fresh) {
        channel = fresh;
        fresh.pipeline().addFirst(new IdleStateHandler(SILENCE, PING_SECONDS, 0));
        log.line("There is a connection to a peer.", "peer", node, "address", address);
        ping(fresh);
    }

    @Override
    protected void down(String reason) {
        channel = null;
        log.limited("peer " + node, "A peer can't be reached.", "peer", node, "address", address, "reason", reason);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        super.userEventTriggered(context, event);
        if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.READER_IDLE) {
                context.close();
            } else {
                ping(context.channel());
            }
        }
    }

    @Override
    protected void line(byte[] bytes, int offset, int length) {
        // A peer sends only pongs, and an error before it closes the connection.
    }
}
