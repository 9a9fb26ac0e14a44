package gcounter.daemon.http;

import com.google.common.net.HostAndPort;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import io.grpc.netty.GrpcSslContexts;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A client for HTTP/2 that also reports GOAWAY. */
final class Http2Client implements AutoCloseable {
    private final MultiThreadIoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final CompletableFuture<Void> goAway = new CompletableFuture<>();
    private final Channel channel;

    Http2Client(HostAndPort address, Credentials credentials) throws IOException, InterruptedException {
        SslContext tls = credentials.client(GrpcSslContexts.forClient()).build();
        channel = new Bootstrap().group(loop).channel(NioSocketChannel.class).handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel fresh) {
                fresh.pipeline().addLast(tls.newHandler(fresh.alloc(), "n0", address.getPort()),
                        Http2FrameCodecBuilder.forClient().build(),
                        new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
                        new SimpleChannelInboundHandler<Http2GoAwayFrame>() {
                            @Override
                            protected void channelRead0(ChannelHandlerContext context, Http2GoAwayFrame frame) {
                                goAway.complete(null);
                            }
                        });
            }
        }).connect(address.getHost(), address.getPort()).sync().channel();
    }

    /** Asks on a stream of its own; the answer is its status and its body. A closed connection gives none. */
    CompletableFuture<String> ask(HttpMethod method, String path, String body) throws InterruptedException {
        CompletableFuture<String> answer = new CompletableFuture<>();
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, method, path,
                Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        request.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json").set(HttpHeaderNames.HOST, "localhost");
        Channel opened = new Http2StreamChannelBootstrap(channel).handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel stream) {
                stream.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(false),
                        new HttpObjectAggregator(1 << 20), new Receiver(answer));
            }
        }).open().await().getNow();
        if (opened != null) {
            opened.writeAndFlush(request);
        }
        return answer.orTimeout(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Sends {@code close_notify}, and waits until the other side has closed the connection. */
    void endOutput(boolean withFin) throws InterruptedException {
        channel.pipeline().get(SslHandler.class).closeOutbound().sync();
        if (withFin) {
            ((NioSocketChannel) channel).shutdownOutput().sync();
        }
        Await.until("a closed connection", () -> !channel.isOpen(), channel::toString);
    }

    /** Done once the other side has said that it takes no more requests. */
    CompletableFuture<Void> goAway() {
        return goAway.orTimeout(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        channel.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private static final class Receiver extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final CompletableFuture<String> answer;

        Receiver(CompletableFuture<String> answer) {
            this.answer = answer;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
            answer.complete(response.status().code() + " " + response.content().toString(StandardCharsets.UTF_8));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            answer.completeExceptionally(cause);
        }
    }
}
