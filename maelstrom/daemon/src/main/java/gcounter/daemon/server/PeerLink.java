package gcounter.daemon.server;

import gcounter.daemon.store.StoreName;
import gcounter.node.wire.Outbox;
import gcounter.services.json.Json;
import gcounter.services.lines.NodeLink;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The outgoing connection to a peer. It drops messages while the peer is down or slow, because later gossip replaces
 * them. Its pings name the cluster, and all its messages the store. The peer is up once it has answered the first
 * ping. Runs on its event loop, except for {@link #send}.
 *
 * <p>The pause between attempts to connect doubles from 0.2 s to 1 s. The log and {@code counterd_peer_up} show a peer
 * that is down. The node stays ready, because it needs no peer to add.
 */
public final class PeerLink extends NodeLink {
    /** For how many seconds a peer may be silent. A peer pings more often than that. */
    static final int SILENCE = 15;
    static final byte[] PONG = "{\"src\":\"\",\"dest\":\"\",\"body\":{\"type\":\"pong\"}}\n"
            .getBytes(StandardCharsets.US_ASCII);
    private static final int PING_SECONDS = 5;
    private static final int MAX_PAUSE_MILLIS = 1000;

    private final String self;
    private final String ping;
    private final Supplier<StoreName> store;
    private final Log log;
    /** The latest connection, whether or not the peer has answered on it. */
    private Channel opened;
    /** Null while the peer is down. */
    private volatile Channel channel;

    /**
     * @param tls     null for none
     * @param store as {@link StoreLink#name}
     */
    public PeerLink(DaemonOptions options, String peer, EventLoop loop, SslContext tls, Supplier<StoreName> store,
            Log log) {
        super(peer, options.peers().get(peer), loop, tls);
        this.self = options.node();
        this.ping = "{\"type\":\"ping\",\"cluster\":" + Outbox.quote(options.cluster()) + '}';
        this.store = store;
        this.log = log;
    }

    boolean isUp() {
        return channel != null;
    }

    /** Sends a message, or drops it. Flusher. */
    void send(String body) {
        Channel to = channel;
        if (to != null && to.isWritable()) {
            StoreName name = store.get(); // now, because the totals in the body belong to this store
            to.eventLoop().execute(() -> write(to, name, body));
        }
    }

    private void write(Channel to, StoreName name, String body) {
        String line = "{\"src\":" + Outbox.quote(self) + ",\"dest\":" + Outbox.quote(node) + ",\"store\":"
                + Outbox.quote(name.etcd()) + ",\"store_id\":" + Outbox.quote(name.id()) + ",\"body\":" + body + "}\n";
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        to.writeAndFlush(to.alloc().buffer(bytes.length).writeBytes(bytes));
    }

    @Override
    protected int maxPauseMillis() {
        return MAX_PAUSE_MILLIS;
    }

    /** Pings at a fixed rate, because gossip has no reply: only a pong shows that the peer is alive. */
    @Override
    protected void up(Channel fresh) {
        opened = fresh;
        fresh.pipeline().addFirst(new IdleStateHandler(SILENCE, 0, 0));
        write(fresh, store.get(), ping);
        Future<?> pings = loop.scheduleAtFixedRate(() -> write(fresh, store.get(), ping), PING_SECONDS, PING_SECONDS,
                TimeUnit.SECONDS);
        fresh.closeFuture().addListener(closed -> pings.cancel(false));
    }

    @Override
    protected void down(String reason) {
        channel = null;
        log.limited("peer " + node, "A peer can't be reached.", "peer", node, "address", address, "reason", reason);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        super.userEventTriggered(context, event);
        if (event instanceof IdleStateEvent) {
            fail("it has not answered for " + SILENCE + " s");
            context.close();
        }
    }

    /** A peer sends only pongs, and an error before it closes the connection. */
    @Override
    protected void line(byte[] bytes, int offset, int length) {
        JsonNode body = body(bytes, offset, length);
        if (!body.path("type").asString("").equals("pong")) {
            fail("it refuses this node: " + ClientJson.excerpt(body.path("text").asString("")));
        } else if (channel == null) {
            channel = opened;
            log.line("There is a connection to a peer.", "peer", node, "address", address);
        }
    }

    private static JsonNode body(byte[] bytes, int offset, int length) {
        try {
            return ClientJson.read(ClientJson.READER, bytes, offset, length).path("body");
        } catch (JacksonException _) {
            return Json.MAPPER.createObjectNode().put("text", "the answer is not JSON");
        }
    }
}
