package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Stopwatch;
import com.google.common.net.HostAndPort;
import gcounter.daemon.server.DaemonOptions;
import gcounter.daemon.server.HttpRules;
import gcounter.daemon.server.Log;
import gcounter.daemon.store.Store;
import gcounter.services.Fixtures;
import gcounter.services.kv.QueuedBackend;
import gcounter.services.message.Message;
import gcounter.testkit.Await;
import gcounter.testkit.BadJson;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Daemons on loopback with a store in memory, and clients on lines that behave well and badly. */
@Execution(ExecutionMode.CONCURRENT)
class DaemonIT {
    private static final HttpRules SAFE = new HttpRules(false, List.of());
    private static final String READ = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"read\",\"msg_id\":1}}\n";
    private static final String ADD = "{\"src\":\"c1\",\"body\":{\"type\":\"add\",\"delta\":1,\"msg_id\":1}}";

    private final Daemons daemons = new Daemons(1);
    private final List<Socket> silent = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        daemons.close();
        for (Socket socket : silent) {
            socket.close();
        }
    }

    @Test
    void clientsAddAndRead() throws Exception {
        daemons.start("n0");
        try (Talker one = talker(); Talker two = talker()) {
            assertThat(one.add("me", 3).path("type").asString()).isEqualTo("add_ok");
            assertThat(two.add("me", 4).path("type").asString()).as("the same name elsewhere").isEqualTo("add_ok");
            assertThat(one.read("somebody 'else' with ü")).isEqualTo(7);
            assertThat(one.ask("me", "{\"type\":\"add\",\"delta\":-1").path("code").asInt()).isEqualTo(12);
            assertThat(one.ask("me", "{\"type\":\"init\"").path("code").asInt()).isEqualTo(10);
            assertThat(two.read("me")).isEqualTo(7);
        }
    }

    @Test
    void aNameThatIsTooLongIsToldTheLimit() throws Exception {
        daemons.start("n0");
        try (Talker client = talker()) {
            assertThat(client.read("x".repeat(128))).isZero();
            client.send("{\"src\":\"" + "x".repeat(129) + "\",\"body\":{\"type\":\"read\",\"msg_id\":1}}\n");
            assertThat(client.line()).contains("\"code\":12", "has 129 characters, but the limit is 128");
            assertThat(client.line()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"msg_id\":1,\"delta\":1e9999999999", "\"msg_id\":1e-9999999999,\"delta\":1"})
    void anExponentThatOverflowsGetsAnError(String fields) throws Exception {
        daemons.start("n0");
        try (Talker client = talker()) {
            client.send("{\"src\":\"me\",\"body\":{\"type\":\"add\"," + fields + "}}\n");
            assertThat(client.line()).contains("\"code\":12", "exponent");
        }
    }

    @Test
    void nobodyPassesForAPeerOrForTheStore() throws Exception {
        daemons.start("n0");
        try (Talker good = talker(); Talker bad = talker()) {
            bad.send("{\"src\":\"seq-kv\",\"dest\":\"n0\",\"body\":{\"type\":\"cas_ok\",\"in_reply_to\":1}}\n");
            assertThat(bad.line()).contains("\"msg_id\\\" must be a whole number");
            assertThat(bad.line()).isNull();
            try (Talker gossip = talker()) {
                gossip.send("{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"gossip\","
                        + "\"totals\":{\"n1\":9}}}\n");
                assertThat(gossip.line()).contains("gossip is for the cluster's nodes");
                assertThat(gossip.line()).isNull();
            }
            assertThat(good.read("good")).isZero();
        }
    }

    @Test
    @Thorough
    void hostileClientsHarmNobody() throws Exception {
        daemons.start("n0");
        try (Talker good = talker(); Talker halfALine = talker(); Talker endless = talker()) {
            good.add("good", 1);
            halfALine.send("{\"src\":\"me\"");
            assertThatThrownBy(() -> {
                Stopwatch sending = Stopwatch.createStarted();
                while (sending.elapsed().compareTo(Await.DEADLINE) < 0) {
                    endless.send("x".repeat(100_000));
                }
            }).as("a line without an end").isInstanceOf(SocketException.class);
            for (int i = 0; i < 2000; i++) {
                silent.add(new Socket(daemons.address("n0").getHost(), daemons.address("n0").getPort()));
            }
            assertThat(good.read("good")).isEqualTo(1);
            try (Talker late = talker()) {
                assertThat(late.read("late")).isEqualTo(1);
            }
            assertThat(halfALine.line()).as("nothing comes of it").isNull();
            assertThat(good.read("good")).isEqualTo(1);
        }
    }

    @Test
    void garbageIsAnsweredAndHarmsNobody() throws Exception {
        long seed = Long.getLong("garbage.seed", System.nanoTime());
        Random random = new Random(seed);
        daemons.start("n0");
        try (Talker good = talker()) {
            int lines = TestSize.of(100, 1000);
            for (int i = 1; i <= lines; i++) {
                try (Talker bad = talker()) {
                    bad.send(Fixtures.damaged(READ.strip(), 0x3ff, random) + "\n" + READ);
                    bad.line();
                } catch (SocketException e) {
                    // Sent away while it was still talking.
                }
                assertThat(good.add("good", 1).path("type").asString()).as("-Dgarbage.seed=" + seed)
                        .isEqualTo("add_ok");
            }
            assertThat(good.read("good")).as("-Dgarbage.seed=" + seed).isEqualTo(lines);
        }
    }

    /** An exception would close the connection without a word. */
    @ParameterizedTest
    @ValueSource(strings = {
        "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"add\",\"msg_id\":1,\"delta\":1,\"key\":\"k\"}}",
        "{\"src\":\"c1\",\"body\":{\"type\":\"read\",\"msg_id\":1,\"fresh\":true}}",
        "{\"src\":\"n1\",\"store\":\"\",\"store_id\":\"\",\"body\":{\"type\":\"ping\",\"cluster\":\"gcounter\"}}",
        "{\"src\":\"n1\",\"store\":\"\",\"store_id\":\"\",\"body\":{\"type\":\"gossip\",\"totals\":{\"n1\":1}}}"})
    void anyFieldMayHaveAnyValue(String message) throws Exception {
        try (Daemons pair = new Daemons(2).clients(1000)) {
            pair.start("n0");
            for (String line : BadJson.all(message)) {
                try (Talker bad = new Talker(pair.address("n0"), "n0")) {
                    bad.send(line + "\n" + READ);
                    assertThat(bad.line()).as(line).startsWith("{\"src\":");
                }
            }
            try (Talker good = new Talker(pair.address("n0"), "n0")) {
                assertThat(good.add("good", 1).path("type").asString()).isEqualTo("add_ok");
            }
        }
    }

    @Test
    @Thorough
    void anAnswerHasAsciiDigitsInAnyLocale(@TempDir Path directory) throws Exception {
        HostAndPort address = Fixtures.freeAddress();
        DaemonProcess daemon = new DaemonProcess("n0", directory,
                List.of("--store", "memory", "--listen", address.toString()));
        daemon.jvmOptions("-Duser.language=ar", "-Duser.country=EG").start();
        try {
            daemon.awaitListening(address);
            try (Talker bad = new Talker(address, "n0")) {
                bad.send("[".repeat(1001) + "\n");
                assertThat(bad.line()).contains("(1001) exceeds the maximum allowed (1000)");
            }
        } finally {
            daemon.kill();
        }
    }

    @Test
    void aLineThatIsNestedTooDeepIsToldWhy() throws Exception {
        daemons.start("n0");
        try (Talker bad = talker()) {
            bad.send("{\"src\":\"me\",\"body\":" + "[".repeat(1001) + "\n");
            assertThat(bad.line()).contains("nesting depth (1001) exceeds the maximum allowed (1000)");
        }
    }

    @Test
    void nothingCountsOnALineWithTwoMessages() throws Exception {
        daemons.start("n0");
        try (Talker bad = talker(); Talker good = talker()) {
            bad.send(ADD + ADD + "\n");
            assertThat(bad.line()).contains("\"code\":12", "a newline (\\\\n) is missing");
            assertThat(bad.line()).isNull();
            assertThat(good.add("me", 5).path("type").asString()).isEqualTo("add_ok");
            assertThat(good.read("me")).isEqualTo(5);
        }
    }

    @Test
    void aMessageCountsWithWhiteSpaceAndACommaAfterIt() throws Exception {
        daemons.start("n0");
        try (Talker client = talker()) {
            for (String rest : List.of("\r", ",", " , ")) {
                client.send(ADD + rest + "\n");
                assertThat(client.line()).contains("add_ok");
            }
            assertThat(client.read("me")).isEqualTo(3);
        }
    }

    @Test
    void tooManyClientsAreSentAway() throws Exception {
        daemons.clients(2);
        daemons.start("n0");
        try (Talker one = talker(); Talker two = talker(); Talker three = talker()) {
            one.add("one", 1);
            two.add("two", 1);
            three.send(READ);
            assertThat(three.line()).contains("there are too many clients");
            assertThat(three.line()).isNull();
            assertThat(one.read("one")).isEqualTo(2);
        }
    }

    @Test
    @Thorough
    void aClientThatNeverReadsDoesNotBlockOthers() throws Exception {
        daemons.start("n0");
        Talker notReading = talker();
        try (Talker good = talker()) {
            String request = READ.repeat(500);
            Thread asking = new Thread(() -> {
                try {
                    while (true) {
                        notReading.send(request);
                    }
                } catch (IOException e) {
                    // The test is over.
                }
            });
            asking.start();
            for (int i = 0; i < 300; i++) {
                assertThat(good.add("good", 1).path("type").asString()).isEqualTo("add_ok");
            }
            assertThat(good.read("good")).isEqualTo(300);
            notReading.close();
            Await.end(asking);
        }
    }

    @Test
    @Thorough
    void idleClientsAreLetGo() throws Exception {
        daemons.idle(1);
        daemons.start("n0");
        try (Talker idle = talker()) {
            idle.add("idle", 1);
            assertThat(idle.line()).isNull();
        }
    }

    @Test
    void threeNodesTellEachOtherThroughRestarts() throws Exception {
        try (Daemons cluster = new Daemons(3)) {
            for (String node : List.of("n0", "n1", "n2")) {
                cluster.start(node);
            }
            try (Talker zero = new Talker(cluster.address("n0"), "n0")) {
                zero.add("me", 10);
            }
            awaitValue(cluster, "n2", 10);
            cluster.stop("n1");
            try (Talker two = new Talker(cluster.address("n2"), "n2")) {
                two.add("me", 5);
            }
            awaitValue(cluster, "n0", 15);
            cluster.start("n1");
            awaitValue(cluster, "n1", 15);
        }
    }

    @Test
    void refusesAPeerOfAnotherClusterButNotOneThatNamesNone() throws Exception {
        try (Daemons cluster = new Daemons(2)) {
            cluster.start("n0", "old");
            cluster.start("n1", "new");
            Await.value("the refusal", cluster.told::toString, log -> log.contains("its_cluster=old"));
            assertThat(cluster.told).noneMatch(line -> line.contains("There is a connection to a peer"));
            try (Talker earlier = new Talker(cluster.address("n1"), "n1")) {
                earlier.send("{\"src\":\"n0\",\"body\":{\"type\":\"ping\"}}\n");
                assertThat(earlier.line()).contains("pong");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "add","delta":2,"Key":"a"        | Key
            "add","delta":2,"key":"a","n":{} | [n]
            "add","delta":2,"in_reply_to":1  | in_reply_to
            "read","read":"fresh"            | [read]
            "read","delta":2                 | delta
            "read","fresh":"yes"             | "yes"
            """)
    void namesAFieldThatItDoesNotKnow(String fields, String named) throws Exception {
        daemons.start("n0");
        try (Talker talker = talker()) {
            JsonNode reply = talker.ask("me", "{\"type\":" + fields);
            assertThat(reply.path("code").asInt()).isEqualTo(12);
            assertThat(reply.path("text").asString()).contains(named);
            assertThat(talker.read("me")).isZero();
        }
    }

    /** Large reads take another way through the parser. */
    @ParameterizedTest
    @ValueSource(strings = {"\"body\":{\"Key\":\"a\",", "\"key\":\"a\",\"body\":{"})
    void refusesEachLineWithAMisspelledOrMisplacedKeyInAFlood(String start) throws Exception {
        daemons.start("n0");
        try (Talker talker = talker()) {
            talker.send(("{\"src\":\"me\"," + start + "\"type\":\"add\",\"delta\":1,\"msg_id\":1}}\n").repeat(1000));
            for (int i = 0; i < 1000; i++) {
                assertThat(talker.line()).contains("\"code\":12");
            }
            assertThat(talker.read("me")).isZero();
        }
    }

    /** Its claim would fence the daemon that has the address. */
    @Test
    void aDaemonLeavesTheStoreAloneUntilItHasAllItsAddresses() throws Exception {
        daemons.start("n0");
        List<Message> calls = new CopyOnWriteArrayList<>();
        class Recording extends QueuedBackend implements Store {
            @Override
            public void submit(Message request) {
                calls.add(request);
            }
        }

        HostAndPort free = Fixtures.freeAddress();
        DaemonOptions options = new DaemonOptions("n0", "gcounter", Map.of(), free, daemons.address("n0"),
                SAFE, null, null, "memory", 10, 4096, 600, 0, 8);
        Log earlyClient = new Log(line -> {
            if (line.contains("Listening.")) {
                readWithoutAnswer(free);
            }
        }, "n0");
        Daemon second = new Daemon(options, waker -> new Recording(), earlyClient, reason -> { });

        assertThatThrownBy(second::start).hasMessageContaining("can't listen");
        second.stop();

        assertThat(calls).isEmpty();
    }

    private static void readWithoutAnswer(HostAndPort address) {
        assertThatThrownBy(() -> {
            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                Talker talker = new Talker(socket, "n0");
                socket.setSoTimeout(1000);
                talker.read("c1");
            }
        }).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void anExceptionOfTheStoreEndsTheDaemon() throws Exception {
        Store broken = (Store) Proxy.newProxyInstance(Store.class.getClassLoader(),
                new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("broken store");
                });
        CompletableFuture<String> reason = new CompletableFuture<>();
        DaemonOptions options = new DaemonOptions("n0", "gcounter", Map.of(), null, null, SAFE, null, null,
                "memory", 1, 256, 1, 0, 1);
        Daemon daemon = new Daemon(options, waker -> broken, new Log(line -> { }, "n0"), reason::complete);
        daemon.start();
        assertThat(reason.get()).contains("thread loop", "broken store");
        daemon.stop();
    }

    private Talker talker() throws IOException {
        return new Talker(daemons.address("n0"), "n0");
    }

    private static void awaitValue(Daemons daemons, String node, long value) throws Exception {
        try (Talker talker = new Talker(daemons.address(node), node)) {
            Await.value("the value " + value, () -> talker.read("reader"), read -> read == value);
        }
    }
}
