package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.server.Connection;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests on a fake clock how long a connection waits for its open stream after {@code close_notify}. */
class Http2HalfCloseTest {
    private final StillServer server = new StillServer(1);
    private final EmbeddedChannel channel = server.channel;

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void doesNotWaitForAnIncompleteRequest() throws Http2Exception {
        endInputAfterRequest(false);
        assertThat(isOpenAfter(0)).isFalse();
    }

    @Test
    void waitsFiveSecondsForAResponse() throws Http2Exception {
        endInputAfterRequest(true);
        assertThat(isOpenAfter(4)).isTrue();
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void waitsLongerForASlowReader() throws Http2Exception {
        endInputAfterRequest(true);
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        assertThat(isOpenAfter(10)).isTrue();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        assertThat(isOpenAfter(5)).isFalse();
    }

    private void endInputAfterRequest(boolean isComplete) throws Http2Exception {
        channel.freezeTime();
        Connection connection = channel.pipeline().get(Connection.class);
        connection.admit();
        channel.pipeline().remove(Turnstile.class); // it would close the connection as one of HTTP/1.1
        Http2FrameCodec codec = Http2FrameCodecBuilder.forServer().build();
        channel.pipeline().addFirst(new Http2HalfClose(codec, connection), codec);
        codec.connection().remote().createStream(3, isComplete);
        channel.pipeline().fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
    }

    private boolean isOpenAfter(int seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }
}
