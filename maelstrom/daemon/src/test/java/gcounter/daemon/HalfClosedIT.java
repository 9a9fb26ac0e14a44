package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.net.HostAndPort;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that closes its sending side gets all its answers, and then the daemon closes the connection. */
@ParameterizedClass
@EnumSource
@Thorough
class HalfClosedIT {
    private static final String ADD = "POST /v1/counter/add HTTP/1.1\r\nHost: localhost\r\nContent-Length: 11\r\n\r\n"
            + "{\"delta\":1}";
    private static final String LINE = "{\"src\":\"c\",\"dest\":\"n0\",\"body\":{\"type\":\"add\",\"delta\":1,"
            + "\"msg_id\":1}}\n";
    private static final String READ = LINE.replace("\"add\",\"delta\":1", "\"read\"");
    /** A request in the README, and the line below it. */
    private static final Pattern NETCAT = Pattern.compile("echo '(.*)' \\| nc -N .*\n(.*\n)");

    private final Daemons daemons = new Daemons(1).idle(3600);
    private final Ending ending;
    private SSLSocketFactory tls;

    /** How the client ends its input. */
    enum Ending { FIN_WITHOUT_TLS, CLOSE_NOTIFY, CLOSE_NOTIFY_AND_FIN }

    HalfClosedIT(Ending ending) {
        this.ending = ending;
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        if (ending != Ending.FIN_WITHOUT_TLS) {
            TestAuthority authority = new TestAuthority(directory);
            daemons.tls(authority.issue("n0"));
            tls = ((JdkSslContext) authority.issue("client").client().build()).context().getSocketFactory();
        }
        daemons.start("n0");
    }

    @AfterEach
    void stop() {
        daemons.close();
    }

    @Test
    void respondsToEachCompleteRequest() throws IOException {
        HostAndPort http = daemons.http("n0");
        assertThat(exchange(http, ADD)).startsWith("HTTP/1.1 200").endsWith("{\"added\":1}");
        String incomplete = ADD.substring(0, ADD.length() - 1);
        assertThat(exchange(http, ADD.repeat(50) + incomplete).lines())
                .filteredOn(line -> line.startsWith("{\"added\":1}")).hasSize(50);
        assertThat(exchange(http, "GET /v1/counter HTTP/1.0\r\n\r\n")).endsWith("{\"value\":51}");
    }

    @Test
    void repliesToEachLine() throws IOException {
        String keyed = LINE.replace("\"delta\"", "\"key\":\"k\",\"delta\"");
        assertThat(exchange(daemons.address("n0"), LINE.repeat(1500) + keyed).lines())
                .hasSize(1501).allMatch(line -> line.contains("add_ok"));
    }

    @Test
    void countsALastLineWithoutANewlineOnce() throws IOException {
        HostAndPort lines = daemons.address("n0");
        assertThat(exchange(lines, LINE + LINE.strip()).lines()).hasSize(2).allMatch(line -> line.contains("add_ok"));
        assertThat(exchange(lines, READ.strip())).contains("\"value\":2");
    }

    @Test
    void rejectsOnlyTheLineThatIsCutOff() throws IOException {
        HostAndPort lines = daemons.address("n0");
        assertThat(exchange(lines, LINE + LINE.replace("}\n", ""))).hasLineCount(2).contains("add_ok", "\"code\":12");
        assertThat(exchange(lines, READ)).contains("\"value\":1");
    }

    @Test
    void repliesToTheLinesBeforeABadOneAndIgnoresThoseAfterIt() throws IOException {
        HostAndPort lines = daemons.address("n0");
        assertThat(exchange(lines, LINE + "\n" + LINE)).hasLineCount(2).contains("add_ok", "\"code\":12");
        assertThat(exchange(lines, READ)).contains("\"value\":1");
    }

    /** The client reads only when it has sent everything, which is more than the sockets' buffers hold. */
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void losesNoReplyWhileInputFollowsABadLine(int adds) throws IOException {
        HostAndPort lines = daemons.address("n0");
        assertThat(exchange(lines, LINE.repeat(adds) + "no message\n" + LINE.repeat(50_000)))
                .hasLineCount(adds + 1).containsOnlyOnce("\"code\":12");
        assertThat(exchange(lines, READ)).contains("\"value\":" + adds + "}");
    }

    @Test
    void closesAfterABadLineAlthoughTheClientGoesOnSending() throws IOException {
        try (Socket socket = connect(daemons.address("n0"))) {
            byte[] input = ("no message\n" + LINE).getBytes(StandardCharsets.UTF_8);
            socket.getOutputStream().write(input);
            assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).hasLineCount(1);

            Await.until("the close", () -> catchThrowable(() -> socket.getOutputStream().write(input)) != null,
                    daemons.told::toString);
        }
    }

    @Test
    void rejectsTwoMessagesOnALineAfterManyOfTheSameShape() throws IOException {
        HostAndPort lines = daemons.address("n0");
        assertThat(exchange(lines, LINE.repeat(1500) + LINE.strip() + LINE))
                .hasLineCount(1501).containsOnlyOnce("is missing between two messages");
        assertThat(exchange(lines, READ)).contains("\"value\":1500");
    }

    @Test
    void ignoresWhiteSpaceAfterTheLastNewline() throws IOException {
        assertThat(exchange(daemons.address("n0"), LINE + " \r")).hasLineCount(1).contains("add_ok");
    }

    @Test
    void repliesToNetcatAsTheReadmeShows() throws IOException {
        String readme = Files.readString(Path.of("README.md"));
        MatchResult example = NETCAT.matcher(readme).results().findFirst().orElseThrow();

        assertThat(exchange(daemons.address("n0"), example.group(1) + "\n")).isEqualTo(example.group(2));
    }

    private Socket connect(HostAndPort address) throws IOException {
        Socket plain = new Socket(address.getHost(), address.getPort()) {
            @Override
            public void shutdownOutput() throws IOException {
                if (ending != Ending.CLOSE_NOTIFY) {
                    super.shutdownOutput();
                }
            }
        };
        return tls == null ? plain : tls.createSocket(plain, address.getHost(), address.getPort(), true);
    }

    private String exchange(HostAndPort address, String requests) throws IOException {
        try (Socket socket = connect(address)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
