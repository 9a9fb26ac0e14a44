package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client here only writes frames, so it never sees the server's GOAWAY. */
class Http2CodecBuilderTest {
    private static final Http2Headers ADD = new DefaultHttp2Headers().method("POST").scheme("https").path("/add");
    private static final Http2Headers MALFORMED = new DefaultHttp2Headers(false).add(ADD).add("keep-alive", "1");

    private final Http2FrameCodec codec = Http.http2Codec();
    private final EmbeddedChannel server = new EmbeddedChannel(codec);
    private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ChannelHandlerContext context = client.pipeline().firstContext();
    private final Http2FrameWriter frames = new DefaultHttp2FrameWriter();

    @BeforeEach
    void connect() {
        client.write(Http2CodecUtil.connectionPrefaceBuf());
        frames.writeSettings(context, new Http2Settings(), client.newPromise());
        deliver();
    }

    @AfterEach
    void close() {
        server.finishAndReleaseAll();
        client.finishAndReleaseAll();
    }

    @Test
    void closingSendsAGoAwayAndWaitsForNoStalledRequest() {
        sendHeaders(1);

        server.pipeline().close();
        server.runPendingTasks();

        assertThat(codec.connection().goAwaySent()).isTrue();
        assertThat(server.isOpen()).isFalse();
    }

    @Test
    void theCodecHasTheSettingsThatItsBuilderGot() {
        frames.writeSettingsAck(context, client.newPromise());
        deliver();

        assertThat(codec.gracefulShutdownTimeoutMillis()).isZero();
        assertThat(codec.connection().isServer()).isTrue();
        assertThat(codec.decoder().localSettings().maxConcurrentStreams()).isEqualTo(100);
        assertThat(codec.decoder().localSettings().maxHeaderListSize()).isEqualTo(8192);
    }

    @Test
    void aRequestThatCrossesTheGoAwayHarmsNoEarlierOne() {
        sendHeaders(1);
        codec.gracefulShutdownTimeoutMillis(-1);
        server.pipeline().close();

        sendHeaders(3);
        sendBody(3);
        sendBody(1);

        assertThat(server.isOpen()).isTrue();
        assertThat(codec.connection().stream(1).state()).isEqualTo(Http2Stream.State.HALF_CLOSED_REMOTE);
        assertThat(codec.connection().stream(3)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"keep-alive, timeout=5", "connection, close", "te, gzip", "Upper-Case, 1", ":unknown, 1"})
    void aMalformedRequestHarmsNoOther(String name, String value) {
        sendHeaders(1);

        sendHeaders(3, new DefaultHttp2Headers(false).add(ADD).add(name, value));
        sendBody(3);
        sendHeaders(5);
        sendBody(5);
        sendBody(1);

        assertThat(server.isOpen()).isTrue();
        assertThat(codec.connection().stream(3)).isNull();
        assertThat(List.of(1, 5)).map(stream -> codec.connection().stream(stream).state())
                .containsOnly(Http2Stream.State.HALF_CLOSED_REMOTE);
    }

    @Test
    void theBodiesOfMalformedRequestsMayInterleave() {
        sendHeaders(1, MALFORMED);
        sendHeaders(3, MALFORMED);
        sendBody(1);
        sendBody(3);

        assertThat(server.isOpen()).isTrue();
    }

    @Test
    void theConnectionClosesAfterTwoHundredResets() {
        for (int stream = 1; stream < 200; stream += 2) {
            sendHeaders(stream, MALFORMED);
            sendBody(stream);
        }
        assertThat(server.isOpen()).isTrue();

        sendHeaders(201, MALFORMED);
        assertThat(server.isOpen()).isFalse();
    }

    @Test
    void aRequestBeyondTheNumberOfStreamsHarmsNoOther() {
        frames.writeSettingsAck(context, client.newPromise());
        for (int stream = 1; stream <= 201; stream += 2) {
            sendHeaders(stream);
            sendBody(stream);
        }

        assertThat(server.isOpen()).isTrue();
        assertThat(codec.connection().numActiveStreams()).isEqualTo(100);
        assertThat(codec.connection().stream(201)).isNull();
    }

    @Test
    void aBodyWithoutHeadersIsAnErrorBeforeTheGoAway() {
        assertThatThrownBy(() -> sendBody(1)).isInstanceOf(Http2Exception.class);
        assertThat(server.isOpen()).isFalse();
    }

    private void sendHeaders(int stream) {
        sendHeaders(stream, ADD);
    }

    private void sendHeaders(int stream, Http2Headers headers) {
        frames.writeHeaders(context, stream, headers, 0, false, client.newPromise());
        deliver();
    }

    private void sendBody(int stream) {
        frames.writeData(context, stream, Unpooled.wrappedBuffer(new byte[1]), 0, true, client.newPromise());
        deliver();
    }

    private void deliver() {
        client.flush();
        while (!client.outboundMessages().isEmpty()) {
            server.writeInbound(client.outboundMessages().remove());
        }
    }
}
