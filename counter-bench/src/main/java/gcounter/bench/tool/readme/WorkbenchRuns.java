package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.WorkingTree;
import gcounter.lab.program.LoggedProcess;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.Fingerprint;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.json.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Measures tests of the workbench and a load on the daemon, and stores the figures in JMH's format. Main thread. */
public final class WorkbenchRuns {
    /** The benchmark names under which the figures are stored. */
    public static final String TEST = "maelstrom.test";
    public static final String LOAD = "maelstrom.load";

    /** The flags of each test. */
    public static final List<String> FLAGS = List.of(
            "--node-count 3 --rate 100 --time-limit 20 --nemesis partition",
            "--node-count 25 --rate 200 --latency 50 --nemesis partition --time-limit 30",
            "--node-count 3 --rate 5000 --concurrency 20n --time-limit 20 --availability total",
            "--node-count 1 --rate 500000 --concurrency 1000n --time-limit 10 --recovery-time 1");
    public static final String LOAD_FLAGS =
            "--connections 4 --rate 100000 --concurrency 1000n --time-limit 10 --recovery-time 1";

    private static final String NODE = "maelstrom/counter";
    private static final String START_AGAIN = "Start a new run.";
    private static final String TESTS = "workbench";
    private static final String DAEMON = "daemon";
    private static final String BUILD = "daemon-build";
    private static final String LOADS = "daemon-load";
    private static final double NANOS_PER_MICRO = 1000;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Path home;
    private final Path directory;
    private final PrintStream err;
    private final EnvironmentProbe probe;

    public WorkbenchRuns(Path home, Path directory, PrintStream err) {
        this.home = home.toAbsolutePath();
        this.directory = directory.toAbsolutePath();
        this.err = err;
        this.probe = WorkingTree.probe(home);
    }

    static List<List<String>> testRows(List<Score> scores) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("`maelstrom/maelstrom test -w g-counter --bin maelstrom/counter` and", "operations/s",
                "add p50, ms", "add p99, ms", "messages between servers per operation", "rounds"));
        FLAGS.forEach(flags -> rows.add(row(scores, TEST, flags, "messages")));
        return rows;
    }

    static List<List<String>> daemonRows(List<Score> scores) {
        return List.of(List.of("`maelstrom/maelstrom load`, the store in memory, and", "operations/s, a third adds",
                "add p50, ms", "add p99, ms", "CPU of `counterd`, µs per operation, start included", "rounds"),
                row(scores, LOAD, LOAD_FLAGS, AuxCounter.CPU));
    }

    /** Returns the range of each figure over the rounds. The cell of a missing figure is empty. */
    private static List<String> row(List<Score> scores, String benchmark, String flags, String last) {
        Optional<Score> score = scores.stream()
                .filter(one -> one.key().benchmark().equals(benchmark) && one.param("flags").equals(flags))
                .findFirst();
        List<String> row = new ArrayList<>(List.of("`" + flags + "`"));
        for (String figure : List.of(Description.SCORE, "p50", "p99", last)) {
            row.add(score.filter(one -> one.figures().containsKey(figure))
                    .map(one -> one.has(figure) ? one.values(figure).range() : "not measured").orElse(""));
        }
        row.add(score.map(one -> Integer.toString(one.rounds())).orElse(""));
        return row;
    }

    /** Returns the files that tests and loads write to a run's directory. */
    public static List<Path> filesIn(Path directory) {
        Stream<String> ofEach = Stream.of(TESTS, DAEMON)
                .flatMap(name -> Stream.of(name + ".json", name + ".environment.json", name + ".log"));
        return Stream.concat(ofEach, Stream.of(BUILD + ".log", LOADS + ".log")).map(directory::resolve).toList();
    }

    /** Measures the tests, unless the run has done so before it was resumed. */
    public Results tests(String command) throws IOException, InterruptedException {
        if (Files.exists(file(TESTS))) {
            return Results.read(file(TESTS));
        }
        Fingerprint node = Fingerprint.NONE.with("", home.resolve(NODE));
        Map<String, Score> byFlags = new LinkedHashMap<>();
        for (int round = 0; round < StoppingRule.RELIABLE_ROUNDS; round++) {
            for (String flags : FLAGS) {
                byFlags.merge(flags, test(flags), Score::pooledWith);
                node.requireUnchanged(START_AGAIN);
            }
        }
        return write(List.copyOf(byFlags.values()), TESTS, command, InheritedVariables.ofNodes());
    }

    private Score test(String flags) throws IOException, InterruptedException {
        String node = home.resolve(NODE).toString();
        workbench(List.of("test", "-w", "g-counter", "--bin", node), flags, TESTS);
        JsonNode results = Json.MAPPER.readTree(Files.readAllBytes(directory.resolve("store/latest/results.json")));
        return score(TEST, flags, results, "messages", number(results, "/net/servers/msgs-per-op"));
    }

    /** Measures the loads, unless the run has done so before it was resumed. */
    public Results daemon(String command) throws IOException, InterruptedException {
        if (Files.exists(file(DAEMON))) {
            return Results.read(file(DAEMON));
        }
        String launcher = home.resolve("maelstrom/counterd").toString();
        // In a clone, the first start builds the daemon. The load would not wait for that.
        start(BUILD, List.of(launcher, "--version")).waitFor();
        Fingerprint daemon = Fingerprint.NONE.with("", Path.of(launcher));
        Score score = load(launcher);
        while (score.rounds() < StoppingRule.RELIABLE_ROUNDS) {
            score = score.pooledWith(load(launcher));
            daemon.requireUnchanged(START_AGAIN);
        }
        InheritedVariables variables = InheritedVariables.of(System.getenv(), "COUNTERD_JAVA_OPTS");
        return write(List.of(score), DAEMON, command, variables); // a running daemon would count as another program
    }

    /** Starts a daemon, puts a load on it, and ends it. */
    private Score load(String launcher) throws IOException, InterruptedException {
        String address = "127.0.0.1:" + freePort();
        LoggedProcess daemon = start(DAEMON, List.of(launcher, "--store", "memory", "--listen", address));
        try {
            String output = workbench(List.of("load", "--connect", "n0=" + address, "--initial-value", "0"),
                    LOAD_FLAGS, LOADS);
            String json = output.substring(output.indexOf("\n{"), output.lastIndexOf("\n}") + 2);
            JsonNode results = Json.MAPPER.readTree(json);
            double cpu = daemon.handle().info().totalCpuDuration()
                    .map(time -> time.toNanos() / NANOS_PER_MICRO).orElse(Double.NaN);
            return score(LOAD, LOAD_FLAGS, results, AuxCounter.CPU, cpu / number(results, "/stats/ok-count"));
        } finally {
            if (!daemon.stop(PATIENCE)) {
                daemon.handle().destroyForcibly();
            }
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static Score score(String benchmark, String flags, JsonNode results, String last, double value) {
        double p50 = number(results, "/latency/add/p50");
        double p99 = number(results, "/latency/add/p99");
        return Score.single(benchmark, Map.of("flags", flags), "operations/s", number(results, "/rate/achieved"),
                Map.of("p50", p50, "p99", p99, last, value));
    }

    /** Reads a figure of the workbench's {@code results.json}, whose keys stay the same in all releases. */
    private static double number(JsonNode results, String pointer) {
        return results.requiredAt(pointer).asDouble(Double.NaN);
    }

    private Results write(List<Score> scores, String name, String command, InheritedVariables variables)
            throws IOException {
        Results results = new Results(scores,
                probe.environment(command, List.of(), List.of("-XX:+UseSerialGC"), variables, Duration.ZERO));
        results.write(file(name));
        return results;
    }

    private Path file(String name) {
        return directory.resolve(name + ".json");
    }

    /** Runs the workbench and returns its output. */
    private String workbench(List<String> what, String flags, String name) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(home.resolve("maelstrom/maelstrom").toString()));
        command.addAll(what);
        command.addAll(List.of(flags.split(" ")));
        err.println("bench: maelstrom/maelstrom " + what.getFirst() + " " + flags);
        int status = start(name, command).waitFor();
        Path log = directory.resolve(name + ".log");
        if (status != 0) {
            throw new IOException("the workbench ended with status " + status + "; what it said is in " + log);
        }
        return Files.readString(log);
    }

    private LoggedProcess start(String name, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(Files.createDirectories(directory).toFile());
        return new LoggedProcess(builder, directory.resolve(name + ".log"));
    }
}
