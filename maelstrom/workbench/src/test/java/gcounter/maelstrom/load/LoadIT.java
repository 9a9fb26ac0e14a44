package gcounter.maelstrom.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import com.google.common.net.HostAndPort;
import gcounter.daemon.Daemons;
import gcounter.daemon.Talker;
import gcounter.daemon.Wire;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.web.WebServer;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Daemons on loopback, asked by the workbench's clients. */
@Execution(ExecutionMode.CONCURRENT)
class LoadIT {
    private static final String ADD = "\"add\"";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ConcurrentLinkedQueue<String> told = new ConcurrentLinkedQueue<>();
    private final ExecutorService other = Executors.newCachedThreadPool();
    private long initialValue;

    @AfterEach
    void stop() {
        other.shutdownNow();
    }

    private LoadRun load(Daemons daemons, int nodes, int connections, Credentials tls, double timeLimit)
            throws IOException {
        Map<String, HostAndPort> addresses = new LinkedHashMap<>();
        for (int i = 0; i < nodes; i++) {
            addresses.put("n" + i, daemons.address("n" + i));
        }
        return load(addresses, tls, connections, timeLimit, false);
    }

    private LoadRun load(Map<String, HostAndPort> addresses, Credentials tls, int connections, double timeLimit,
            boolean retry) throws IOException {
        return new LoadRun(new LoadOptions(addresses, tls, connections, 300, 4 * addresses.size(), timeLimit, 1.5,
                retry, initialValue, 1), told::add);
    }

    @Test
    @Thorough
    void aSoundClusterIsValidWhereverItStandsInTheBeginning() throws Exception {
        try (Daemons daemons = new Daemons(2)) {
            daemons.start("n0");
            daemons.start("n1");
            try (Talker talker = new Talker(daemons.address("n0"), "n0")) {
                talker.add("me", 1000);
            }
            initialValue = 1000;
            LoadResults finding = load(daemons, 2, 3, null, 2).run();
            assertThat(finding.valid()).as(finding::toString).isEqualTo(Verdict.VALID);
            assertThat(finding.base()).isEqualTo(1000L);
            assertThat(told).contains("The counter stands at 1000.");
        }
    }

    @Test
    void addsNothingToACounterUnlessItsValueIsNamed(@TempDir Path directory) throws Exception {
        try (Daemons daemons = new Daemons(1)) {
            daemons.start("n0");
            HostAndPort node = daemons.address("n0");
            try (Talker talker = new Talker(node, "n0")) {
                talker.add("me", 42);
            }

            assertThat(command(directory, node, "0.5", 0)).isEqualTo(254);
            assertThat(err.toString()).contains("The counter stands at 42, and not at 0", "give --initial-value 42.");
            assertThat(command(directory, node, "0.5", 41)).isEqualTo(254);
            assertThat(command(directory, node, "0.5", 42)).as(err::toString).isZero();
        }
    }

    /** The cut wire holds the load, because that repeats its first add for up to a minute. */
    @Test
    void theWebPageShowsALoadWhileItRunsAndAfterwards(@TempDir Path directory) throws Exception {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Daemons daemons = new Daemons(1);
                Wire wire = new Wire(daemons.address("n0"));
                WebServer web = new WebServer(directory.resolve("store"), anyPort, null)) {
            daemons.start("n0");
            web.start();
            wire.cutAt(ADD);
            Future<Integer> exit = other.submit(() -> command(directory, wire.address(), "0.5", 0));
            Await.until("an add on the wire", () -> wire.isCut() || exit.isDone(), err::toString);

            String page = Await.value("live figures", () -> get(web),
                    seen -> seen.contains(" op/s  ok ") || exit.isDone());
            assertThat(page).contains("class=\"card running\"", "counterd n0=" + wire.address());
            wire.heal();

            assertThat(exit.get()).as(out::toString).isZero();
            assertThat(err.toString()).contains("The counter stands at 0.");
            assertThat(get(web)).doesNotContain("card running").contains("<td class=\"state\">valid</td>");
            JsonNode results = new ObjectMapper().readTree(stored(directory, "results.json").toFile());
            assertThat(results.at("/latency/add/p99").asDouble()).isPositive();
            assertThat(Files.readAllLines(stored(directory, "live.jsonl"))).last().isEqualTo("{\"end\":\"\"}");
        }
    }

    @Test
    @Thorough
    void itsLiveFiguresHaveTheLatency(@TempDir Path directory) throws Exception {
        try (Daemons daemons = new Daemons(1)) {
            daemons.start("n0");

            assertThat(command(directory, daemons.address("n0"), "3", 0)).as(out::toString).isZero();

            assertThat(stored(directory, "live.jsonl")).content().contains("op/s  p50");
        }
    }

    /** Runs {@code maelstrom load}, and returns its exit status. The first operation of its seed is an add. */
    private int command(Path directory, HostAndPort node, String timeLimit, long value) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute("load", "--connect", "n0=" + node, "--time-limit", timeLimit, "--recovery-time", "0",
                        "--retry", "--seed", "1", "--initial-value", Long.toString(value));
    }

    /** Returns a file of the only load in the store. */
    private static Path stored(Path directory, String name) throws IOException {
        try (Stream<Path> loads = Files.list(directory.resolve("store/load"))) {
            return loads.findFirst().orElseThrow().resolve(name);
        }
    }

    private static String get(WebServer web) throws IOException {
        try (InputStream in = URI.create(web.url()).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @Thorough
    void addsWhoseConnectionsAreLostCountOnce() throws Exception {
        try (Daemons daemons = new Daemons(1); Wire wire = new Wire(daemons.address("n0"))) {
            daemons.start("n0");
            Future<LoadResults> finding = other.submit(
                    () -> load(Map.of("n0", wire.address()), null, 2, 3, true).run());
            for (int i = 0; i < 3; i++) {
                wire.cutAt(ADD);
                Await.until("an add on the wire", () -> wire.isCut() || finding.isDone(), () -> told);
                wire.heal();
            }
            LoadResults results = finding.get();
            assertThat(finding.get().valid()).as(results::toString).isEqualTo(Verdict.VALID);
            assertThat(results.retry().addsRepeated()).as(results::toString).isPositive();
        }
    }

    @Test
    @Thorough
    void certificatesGoBothWays(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("good"));
        try (Daemons daemons = new Daemons(1).tls(authority.issue("n0"))) {
            daemons.start("n0");
            LoadResults finding = load(daemons, 1, 2, authority.issue("client"), 0.5).run();
            assertThat(finding.valid()).as(finding::toString).isEqualTo(Verdict.VALID);

            Credentials client = new TestAuthority(directory.resolve("other")).issue("client");
            Credentials unknown = new Credentials(authority.certificate(), client.certificate(), client.key());
            assertNoWay(load(daemons, 1, 1, unknown, 0.5), "Received fatal alert");
        }
        try (Daemons daemons = new Daemons(1).tls(authority.issue("n7"))) {
            daemons.start("n0");
            assertNoWay(load(daemons, 1, 1, authority.issue("client"), 0.5), "n0");
        }
    }

    /** It would wait for a minute, but says why at once. */
    private void assertNoWay(LoadRun load, String why) throws Exception {
        told.clear();
        Future<LoadResults> finding = other.submit(load::run);
        Await.until("a reason", () -> !told.isEmpty() || finding.isDone(), () -> told);
        assertThat(told).singleElement().asString().startsWith("Waiting for n0 at ").contains(why);
        assertThat(finding).isNotDone();
    }

    @Test
    void certificatesThatCanNotBeUsedAreTold(@TempDir Path directory) throws Exception {
        try (Daemons daemons = new Daemons(1)) {
            Path none = directory.resolve("none.pem");
            assertThatThrownBy(() -> load(daemons, 1, 1, new Credentials(none, none, none), 1))
                    .isInstanceOf(IOException.class)
                    .hasMessage("TLS can't be set up: there is no file '" + none + "'.");
        }
    }

    @Test
    @Thorough
    void saysForWhomItWaits() throws Exception {
        try (Daemons daemons = new Daemons(1)) {
            Future<LoadResults> finding = other.submit(() -> load(daemons, 1, 2, null, 0.5).run());
            Await.until("a reason", () -> !told.isEmpty(), () -> finding);
            String refusal = refusal(daemons.address("n0"));
            daemons.start("n0");
            assertThat(finding.get().valid()).isEqualTo(Verdict.VALID);
            assertThat(told).first().asString()
                    .startsWith("Waiting for n0 at " + daemons.address("n0") + " (" + refusal);
            assertThat(told.stream().filter(line -> line.startsWith("Waiting for n0"))).hasSize(1);
        }
    }

    @Test
    @Thorough
    void anAddOfAnotherClientMakesTheLoadInvalid() throws Exception {
        try (Daemons daemons = new Daemons(1)) {
            daemons.start("n0");
            Future<?> adding = other.submit(() -> {
                Await.value("the load's start", told::toString, lines -> lines.contains("The counter stands"));
                try (Talker talker = new Talker(daemons.address("n0"), "n0")) {
                    return talker.add("somebody else", 5);
                }
            });
            LoadResults finding = load(daemons, 1, 1, null, 2).run();
            adding.get();
            assertThat(finding.valid()).isEqualTo(Verdict.INVALID);
            assertThat(finding.reason()).contains("but the adds come to only");
        }
    }

    /** Returns the system's message for a closed port, which is in the user's language. */
    private static String refusal(HostAndPort closed) {
        return catchIOException(() -> new Socket(closed.getHost(), closed.getPort()).close()).getMessage();
    }
}
