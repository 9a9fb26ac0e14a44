package gcounter.daemon.server;

import gcounter.services.tls.ReloadingSslContext;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Keeps a TLS session from outliving the client's certificates, which the JDK checks only in its first handshake.
 *
 * <p>It has the port's sessions end when one of those certificates expires. The client then makes a full handshake, in
 * which it can show a renewed certificate. A connection that was accepted before the expiry may still resume. To refuse
 * it would cut off a client that has renewed in time, because a resumed session shows the former certificate.
 *
 * <p>It follows the {@link SslHandler}, and leaves the pipeline after the handshake. Runs on the connection's event
 * loop.
 */
public final class SessionExpiry extends ChannelInboundHandlerAdapter {
    private final ReloadingSslContext tls;

    public SessionExpiry(ReloadingSslContext tls) {
        this.tls = tls;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws SSLPeerUnverifiedException {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            limit(context.pipeline().get(SslHandler.class).engine().getSession());
            context.pipeline().remove(this);
        }
        context.fireUserEventTriggered(event);
    }

    private void limit(SSLSession session) throws SSLPeerUnverifiedException {
        Instant begin = Instant.ofEpochMilli(session.getCreationTime());
        for (Certificate shown : session.getPeerCertificates()) {
            Instant expiry = ((X509Certificate) shown).getNotAfter().toInstant();
            // A chain may have a spare certificate that had already expired. The client was accepted without it.
            if (!expiry.isBefore(begin)) {
                tls.endSessionsAt(expiry);
            }
        }
    }
}
