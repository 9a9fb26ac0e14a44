package gcounter.daemon.http;

import gcounter.daemon.server.Connection;
import gcounter.daemon.server.Figures;
import gcounter.daemon.server.Log;
import gcounter.daemon.server.LoopHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslHandler;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Sets up the pipelines for HTTP/1.1 and HTTP/2. Each ends in an {@link HttpRequestHandler}: one for a connection of
 * HTTP/1.1, and one for each stream of HTTP/2. All event loops share it.
 */
public final class Http {
    private static final int LONGEST_LINE = 4096;
    private static final int LONGEST_HEADERS = 8192;
    /** How many requests may be pipelined: more than one read can bring. */
    private static final int MOST_IN_A_ROW = 1 << 13;
    private static final int MOST_STREAMS = 100;
    /** The channel and the handlers of an open stream. */
    private static final int STREAM_BYTES = 3 << 10;

    private final Pages pages;
    private final Log log;

    /**
     * @param figures   takes a snapshot of the daemon; only the flusher may call it
     * @param isStalled whether the flusher or an event loop has stopped taking turns
     */
    public Http(Supplier<Figures> figures, BooleanSupplier isStalled, Log log) {
        this.pages = new Pages(figures, isStalled, new Metrics());
        this.log = log;
    }

    /** Sets up a monitor's connection, which serves health and metrics only and does not count as a client. */
    public void monitor(Channel channel, LoopHandler handler) {
        connection(channel, handler, Route.FOR_MONITORS);
    }

    /** Sets up a client's connection. If its pipeline has TLS, the handshake selects the version of HTTP. */
    public void connection(Channel channel, LoopHandler handler) {
        connection(channel, handler, Route.ALL);
    }

    private void connection(Channel channel, LoopHandler handler, Set<Route> routes) {
        HttpConnection connection = new HttpConnection(handler, routes);
        boolean isClear = channel.pipeline().get(SslHandler.class) == null;
        channel.pipeline().addLast(connection);
        if (isClear) {
            connection.useHttp1();
        } else {
            connection.add(new ApplicationProtocolNegotiationHandler(ApplicationProtocolNames.HTTP_1_1) {
                @Override
                protected void configurePipeline(ChannelHandlerContext context, String protocol) {
                    if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                        connection.useHttp2();
                    } else {
                        connection.useHttp1();
                    }
                }

                @Override
                protected void handshakeFailure(ChannelHandlerContext context, Throwable cause) {
                    context.fireExceptionCaught(cause); // the connection logs it
                }
            });
        }
    }

    static Http2FrameCodec http2Codec() {
        Http2Settings limits = Http2Settings.defaultSettings().maxConcurrentStreams(MOST_STREAMS)
                .maxHeaderListSize(LONGEST_HEADERS);
        return new Http2CodecBuilder().initialSettings(limits).build();
    }

    /** A connection of either version. */
    private final class HttpConnection extends Connection {
        private final Set<Route> routes;

        HttpConnection(LoopHandler handler, Set<Route> routes) {
            super(handler, Http.this.log);
            this.routes = routes;
        }

        @Override
        public boolean admit() {
            return routes.equals(Route.FOR_MONITORS) || super.admit();
        }

        private HttpRequestHandler requests() {
            return new HttpRequestHandler(handler, this, routes, pages);
        }

        private RequestAggregator aggregator() {
            return new RequestAggregator(handler.options().maxLine(), memory());
        }

        void add(ChannelHandler... handlers) {
            ChannelPipeline pipeline = channel.pipeline();
            for (ChannelHandler handler : handlers) {
                pipeline.addBefore(pipeline.context(this).name(), null, handler);
            }
        }

        void useHttp1() {
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
            HttpRequestHandler requests = requests();
            Turnstile turnstile = new Turnstile(requests, memory());
            HttpDecoderConfig limits = new HttpDecoderConfig().setMaxInitialLineLength(LONGEST_LINE)
                    .setMaxHeaderSize(LONGEST_HEADERS)
                    .setHeadersFactory(turnstile.counting(DefaultHttpHeadersFactory.headersFactory()))
                    .setTrailersFactory(turnstile.counting(DefaultHttpHeadersFactory.trailersFactory()));
            add(new HttpServerCodec(limits, MOST_IN_A_ROW), turnstile, aggregator(), requests);
        }

        void useHttp2() {
            Http2FrameCodec codec = http2Codec();
            add(new Http2HalfClose(codec, this), codec,
                    new Http2MultiplexHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel stream) {
                            memory().charge(STREAM_BYTES);
                            stream.closeFuture().addListener(closed -> memory().charge(-STREAM_BYTES));
                            stream.config().setAllocator(memory());
                            stream.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(true), aggregator(),
                                    requests());
                        }
                    }));
        }

        /** Closing HTTP/2 sends GOAWAY and waits for the streams. HTTP/1.1 uses a header of the next response. */
        @Override
        public void goAway() {
            Http2FrameCodec codec = channel.pipeline().get(Http2FrameCodec.class);
            if (codec != null) {
                codec.gracefulShutdownTimeoutMillis(-1); // until the daemon ends; by default it does not wait at all
                channel.close();
            }
        }
    }
}
