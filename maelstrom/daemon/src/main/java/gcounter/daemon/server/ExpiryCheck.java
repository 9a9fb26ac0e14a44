package gcounter.daemon.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Refuses a client that resumes a TLS session whose certificates have expired. The JDK checks them only in a session's
 * first handshake. This handler follows the {@link SslHandler}, and leaves the pipeline when the client has passed.
 * Runs on the connection's event loop.
 */
public final class ExpiryCheck extends ChannelInboundHandlerAdapter {
    /** An exception reaches the {@link Connection}, which logs it and closes. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event)
            throws SSLPeerUnverifiedException, CertificateExpiredException {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            check(context.pipeline().get(SslHandler.class).engine().getSession());
            context.pipeline().remove(this);
        }
        context.fireUserEventTriggered(event);
    }

    /** Drops the requests of a refused client, which may arrive together with the end of its handshake. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object request) {
        ReferenceCountUtil.release(request);
    }

    /** A certificate that expired before the session began does not matter, because the JDK did without it. */
    private static void check(SSLSession session) throws SSLPeerUnverifiedException, CertificateExpiredException {
        Instant begin = Instant.ofEpochMilli(session.getCreationTime());
        Instant now = Instant.now();
        for (Certificate shown : session.getPeerCertificates()) {
            X509Certificate certificate = (X509Certificate) shown;
            Instant expiry = certificate.getNotAfter().toInstant();
            if (!expiry.isBefore(begin) && expiry.isBefore(now)) {
                throw new CertificateExpiredException("the certificate of " + certificate.getSubjectX500Principal()
                        + " has expired at " + expiry);
            }
        }
    }
}
