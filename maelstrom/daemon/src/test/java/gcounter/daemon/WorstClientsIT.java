package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.common.net.HostAndPort;
import gcounter.services.Fixtures;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.grpc.netty.GrpcSslContexts;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * As many clients as a daemon admits make it hold all the memory they can, and read nothing. The daemon has to keep
 * serving. A build uses a small heap and few clients; {@code -Dworst.clients=1000 -Dworst.heap=512} are the defaults of
 * {@code counterd}. With {@code -Dworst.clients}, the test prints the daemon's peak resident memory for each behaviour,
 * uncollected garbage included. The figure under "Memory" in {@code doc/limits.md} comes from this command:
 *
 * <pre>
 * mvn -pl maelstrom/daemon -am verify -P-lint -Dit.test=WorstClientsIT -Dfailsafe.failIfNoSpecifiedTests=false \
 *     -Dthorough -Dmaven.test.redirectTestOutputToFile=false -Dworst.clients=1000 -Dworst.heap=512 -Dworst.seconds=10
 * </pre>
 */
@Thorough
class WorstClientsIT {
    private static final int CLIENTS = Integer.getInteger("worst.clients", 100);
    private static final int HEAP_MIB = Integer.getInteger("worst.heap", 64);
    private static final int SECONDS = Integer.getInteger("worst.seconds", 2);
    private static final String GET = "GET /openapi.json HTTP/1.1\r\nHost: a\r\n";
    private static final String READ = "\"type\":\"read\"";
    private static final int HEADERS = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    @TempDir
    private Path directory;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final HostAndPort lines = Fixtures.freeAddress();
    private final HostAndPort http = Fixtures.freeAddress();
    private final HostAndPort health = Fixtures.freeAddress();
    private final List<Channel> channels = new ArrayList<>();
    private DaemonProcess daemon;

    /** How a client behaves. A name begins with the protocol. */
    private enum Behaviour {
        LINES_UNREAD_REPLIES, LINES_MANY_NAMES, LINES_PINGS, LINES_UNFINISHED, LINES_KEYS, LINES_WAITING_FOR_THE_STORE,
        HTTP1_PIPELINED, HTTP1_UNFINISHED_HEADERS, HTTP2_UNFINISHED_STREAMS, HTTP2_UNREAD_PAGES;

        /** The n-th piece that a client sends; null after the last. */
        String piece(int client, int n) {
            return switch (this) {
                case LINES_UNREAD_REPLIES -> line(padded(client, 128), READ).repeat(100);
                case LINES_MANY_NAMES -> hundred(i -> line(padded(100L * n + i, 128), READ));
                case LINES_PINGS -> line("a", "\"type\":\"ping\"").repeat(100);
                case LINES_UNFINISHED -> n > 0 ? null : line("a", READ) + " ".repeat(65_536);
                case LINES_KEYS, LINES_WAITING_FOR_THE_STORE -> hundred(i -> line(padded(i, 128),
                        i % 2 == 0 ? READ + ",\"fresh\":true" : "\"type\":\"add\",\"delta\":0,\"key\":\""
                                + padded(((long) client << 32) + 100L * n + i, 255) + '"'));
                case HTTP1_PIPELINED -> (GET + "\r\n").repeat(1000);
                case HTTP1_UNFINISHED_HEADERS -> n > 0 ? null : GET + "\r\n" + GET + "a:\r\n".repeat(4000);
                case HTTP2_UNFINISHED_STREAMS -> n > 100 ? null
                        : n == 0 ? preface() + frame(HEADERS, END_HEADERS | END_STREAM, 1, headers())
                        : frame(HEADERS, END_HEADERS, 2 * n + 1, headers() + "\0\1a\0".repeat(200))
                                + frame(0, 0, 2 * n + 1, " ".repeat(16_000));
                case HTTP2_UNREAD_PAGES -> n > 0 ? null
                        : preface() + hundred(i -> frame(HEADERS, END_HEADERS | END_STREAM, 2 * i + 1, headers()));
            };
        }
    }

    private static String hundred(IntFunction<String> each) {
        return IntStream.range(0, 100).mapToObj(each).collect(Collectors.joining());
    }

    private static String padded(long number, int length) {
        return Strings.padStart(Long.toString(number), length, 'x');
    }

    private static String line(String source, String fields) {
        return "{\"src\":\"" + source + "\",\"dest\":\"n0\",\"body\":{" + fields + ",\"msg_id\":1}}\n";
    }

    private static String preface() {
        return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, "");
    }

    /** GET https://a/openapi.json in HPACK. */
    private static String headers() {
        return "\202\207\1\1a\4\15/openapi.json";
    }

    private static String frame(int type, int flags, int stream, String payload) {
        return Unpooled.buffer().writeMedium(payload.length()).writeByte(type).writeByte(flags).writeInt(stream)
                .toString(StandardCharsets.ISO_8859_1) + payload;
    }

    @AfterEach
    void stop() throws InterruptedException {
        disconnect();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        if (daemon != null) {
            daemon.kill();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDaemonKeepsServing(Behaviour behaviour) throws Exception {
        List<String> flags = new ArrayList<>(List.of("--listen", lines.toString(), "--http", http.toString(),
                "--health", health.toString(), "--max-clients", Integer.toString(CLIENTS + 1)));
        SocketFactory sockets = SocketFactory.getDefault();
        SslContext tls = null;
        if (behaviour.name().startsWith("HTTP2")) {
            Credentials credentials = new TestAuthority(directory).issue("n0");
            flags.addAll(DaemonProcess.flags(credentials));
            tls = credentials.client(GrpcSslContexts.forClient()).build();
            sockets = ((JdkSslContext) credentials.client().build()).context().getSocketFactory();
        }
        boolean hasStore = behaviour != Behaviour.LINES_WAITING_FOR_THE_STORE;
        try (ServerSocket silentStore = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            flags.add("--allow-adds-without-keys");
            flags.addAll(List.of("--store", hasStore ? "memory" : "etcd=127.0.0.1:" + silentStore.getLocalPort()));
            daemon = new DaemonProcess("n0", directory, flags).heap(HEAP_MIB);
            daemon.start();
            daemon.awaitListening(health);
            try (Talker good = new Talker(sockets.createSocket(lines.getHost(), lines.getPort()), "n0")) {
                assertThat(good.ping()).contains("pong");
                misbehave(behaviour, tls);
                assertThat(good.ping()).as("while they are connected").contains("pong");
                disconnect();
                Await.until("the release of the clients' memory", this::hasReleased, daemon::log);
                if (hasStore) {
                    assertThat(good.add("good", 1).path("type").asString()).isEqualTo("add_ok");
                    assertThat(good.read("good")).isEqualTo(1);
                }
            } catch (IOException | RuntimeException e) {
                throw new AssertionError(daemon.log(), e);
            }
            if (Integer.getInteger("worst.clients") != null) {
                System.out.println(behaviour + " " + daemon.peakResident() + "\n" + daemon.log());
            }
            assertThat(daemon.stop()).as(daemon.log()).isZero();
        }
    }

    private void disconnect() {
        channels.stream().map(Channel::close).toList().forEach(ChannelFuture::awaitUninterruptibly);
    }

    /** Whether the daemon has released all that the disconnected clients held. */
    private boolean hasReleased() throws IOException {
        assertThat(daemon.isAlive()).as(daemon.log()).isTrue();
        return Fixtures.metric(health, "clients") == 1 && Fixtures.metric(health, "waiting_adds") == 0
                && Fixtures.metric(health, "client_memory_bytes") < 25_000;
    }

    private void misbehave(Behaviour behaviour, SslContext tls) throws InterruptedException {
        HostAndPort address = behaviour.name().startsWith("LINES") ? lines : http;
        for (int i = 0; i < CLIENTS; i++) {
            SslHandler handshake = tls == null ? null : tls.newHandler(ByteBufAllocator.DEFAULT, "n0", http.getPort());
            Channel channel = new Bootstrap().group(loop).channel(NioSocketChannel.class)
                    .option(ChannelOption.AUTO_READ, false).option(ChannelOption.SO_RCVBUF, 4096)
                    .option(ChannelOption.SO_SNDBUF, 1 << 16).handler(new Unconcerned())
                    .connect(address.getHost(), address.getPort()).sync().channel();
            if (handshake != null) {
                channel.pipeline().addFirst(handshake);
                assertThat(handshake.handshakeFuture().await(Await.DEADLINE_MILLIS)).as("handshake %d", i).isTrue();
            }
            channels.add(channel);
            write(channel, behaviour.piece(i, 0));
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        for (int i = 0; i < CLIENTS; i++) {
            sendUntil(end, behaviour, i, 1);
        }
        TimeUnit.SECONDS.sleep(SECONDS);
    }

    private void sendUntil(long end, Behaviour behaviour, int client, int n) {
        String piece = behaviour.piece(client, n);
        if (piece != null && System.nanoTime() - end < 0) {
            write(channels.get(client), piece).addListener(written -> {
                if (written.isSuccess()) {
                    loop.execute(() -> sendUntil(end, behaviour, client, n + 1));
                }
            });
        }
    }

    private static ChannelFuture write(Channel channel, String piece) {
        return channel.writeAndFlush(Unpooled.wrappedBuffer(piece.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Accepts that the daemon disconnects its client. */
    private static final class Unconcerned extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
