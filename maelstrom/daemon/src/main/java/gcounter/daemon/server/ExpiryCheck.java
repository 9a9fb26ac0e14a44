package gcounter.daemon.server;

import gcounter.services.tls.ReloadingSslContext;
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
 * Keeps a TLS session from outliving the client's certificates, which the JDK checks only in its first handshake.
 *
 * <p>It has the port's sessions end when one of those certificates expires. The client then makes a full handshake, in
 * which it can show a renewed certificate. If a session is resumed all the same, as when the daemon's own files can't
 * be read again, this handler refuses the client.
 *
 * <p>It follows the {@link SslHandler}, and leaves the pipeline when the client has passed. Runs on the connection's
 * event loop.
 */
public final class ExpiryCheck extends ChannelInboundHandlerAdapter {
    private final ReloadingSslContext tls;

    public ExpiryCheck(ReloadingSslContext tls) {
        this.tls = tls;
    }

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

    private void check(SSLSession session) throws SSLPeerUnverifiedException, CertificateExpiredException {
        Instant begin = Instant.ofEpochMilli(session.getCreationTime());
        for (Certificate shown : session.getPeerCertificates()) {
            X509Certificate certificate = (X509Certificate) shown;
            Instant expiry = certificate.getNotAfter().toInstant();
            if (expiry.isBefore(begin)) {
                continue; // the first handshake did without it
            }
            tls.endSessionsAt(expiry);
            if (expiry.isBefore(Instant.now())) {
                throw new CertificateExpiredException("a session was resumed, but the certificate of "
                        + certificate.getSubjectX500Principal() + " has expired at " + expiry);
            }
        }
    }
}
