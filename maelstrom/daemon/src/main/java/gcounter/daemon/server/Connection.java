package gcounter.daemon.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * An accepted connection, as the last handler of its pipeline: its admission, its silence and its memory. An exception
 * in the pipeline closes this connection only. Runs on the connection's event loop.
 */
public abstract class Connection extends ChannelInboundHandlerAdapter implements MemoryBudget.Holder {
    /** The core drops a reply that would take longer than this. */
    private static final int LAST_REPLY_SECONDS = 5;

    protected final LoopHandler handler;
    protected final Log log;
    /** The store's term in which it was accepted. It takes adds with keys only in that one. */
    final int term;
    protected Channel channel;
    /** How many requests have come. Each gets one reply. */
    protected long requests;
    protected long answered;
    private MemoryAccount memory;
    private boolean admitted;
    private boolean isRetired;
    /** Other threads may read a stale value, which only changes the order of evictions. */
    private int silentSeconds;

    protected Connection(LoopHandler handler, Log log) {
        this.handler = handler;
        this.log = log;
        this.term = handler.term();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
        memory = handler.limits().budget().open(this);
        channel.config().setAllocator(memory);
        handler.opened(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        handler.closed(this);
        memory.close();
    }

    public MemoryAccount memory() {
        return memory;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        channel.config().setAutoRead(channel.isWritable());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        logFailure(cause);
        channel.close();
    }

    /** Whether a pipeline's event is the client's FIN or its {@code close_notify}. A client may send both. */
    public static boolean endsInput(Object event) {
        return event instanceof ChannelInputShutdownEvent || SslCloseCompletionEvent.SUCCESS.equals(event);
    }

    /** Runs a task after the five seconds that a reply may take, unless the connection has closed by then. */
    public void afterReplyTimeout(Runnable task) {
        Future<?> timer = channel.eventLoop().schedule(task, LAST_REPLY_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> timer.cancel(false));
    }

    /** Logs why the connection, or one of its streams, has failed. A client that has left is not a failure. */
    public void logFailure(Throwable cause) {
        if (!hasLeft(cause) && !memory.isEvicted()) {
            log.limited("connection", "A connection has failed.", "remote", channel.remoteAddress(), "reason", cause);
        }
    }

    private static boolean hasLeft(Throwable cause) {
        // A reset has no type of its own, and the system translates its text. So any error of the socket counts.
        boolean isOfSocket = cause instanceof IOException && !(cause instanceof SSLException);
        return isOfSocket || cause instanceof PrematureChannelClosureException;
    }

    /** Admits it as a client's connection. Returns false if there are too many. */
    public boolean admit() {
        if (!admitted) {
            admitted = handler.admitClient(this);
            if (!admitted) {
                log.limited("full", "A client was sent away: there are as many as may be.", "remote",
                        channel.remoteAddress(), "limit", handler.options().maxClients());
            }
        }
        return admitted;
    }

    void admitPeer() {
        admitted = true;
        handler.admitPeer(this);
    }

    /** Records that a complete request has arrived. */
    public void onRequest() {
        silentSeconds = 0;
    }

    /** Counts a request that will get a reply. */
    public void onOwed() {
        requests++;
    }

    public void onAnswered() {
        answered++;
    }

    /** Counts another second of silence, and returns whether it exceeds the limit. A request may wait beyond that. */
    boolean isIdleAfterTick(int limitSeconds) {
        silentSeconds++;
        boolean awaitsReply = answered < requests && silentSeconds <= LAST_REPLY_SECONDS;
        return silentSeconds > limitSeconds && !awaitsReply;
    }

    @Override
    public int silentSeconds() {
        return silentSeconds;
    }

    @Override
    public void evict(long heldBytes) {
        channel.eventLoop().execute(() -> {
            log.limited("memory", "A slow client was disconnected, because the memory for clients is used up.",
                    "remote", channel.remoteAddress(), "held_bytes", heldBytes);
            abort();
        });
    }

    /** Closes the socket at once. An orderly close of TLS or HTTP/2 would wait for the client to read. */
    void abort() {
        if (channel.isOpen()) {
            channel.pipeline().firstContext().close();
        }
    }

    /** Closes the connection once the requests so far have their replies. */
    void retire() {
        if (!isRetired) {
            isRetired = true;
            goAway();
            afterReplyTimeout(this::abort); // HTTP/2 would wait without end for a request that is never completed
        }
    }

    public boolean isRetired() {
        return isRetired;
    }

    /** Asks the client to send its next requests on a new connection, if the protocol has a message for that. */
    public void goAway() {
        // Only HTTP/2 has one.
    }
}
