package gcounter.maelstrom.cli;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.console.Progress;
import gcounter.maelstrom.load.LoadOptions;
import gcounter.maelstrom.load.LoadRun;
import gcounter.maelstrom.results.DelayRemark;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.NetworkFlags;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TlsFlags;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code maelstrom load}: puts load on running daemons, and checks their counter. Main thread. */
@Command(name = "load", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom load --connect NAME=HOST:PORT... --initial-value N [OPTIONS]",
        description = {"Sends adds and reads to a counter on a real network (counterd), and checks the results as "
            + "a test does.", ""},
        footer = {"",
            "Its adds can't be undone, and each may be as large as 2^40. So --initial-value has to name the counter's "
                + "value. Give the daemons a --cluster of their own.", "",
            "This command injects no faults: kill, disconnect and restart nodes yourself while it runs. When a "
                + "connection is lost, its operations count as in doubt, or are repeated with --retry. The node's "
                + "clients pause until it is reachable again, and the final reads wait for all nodes. With TLS, each "
                + "node's certificate must contain the node's name.", "",
            "No other client may add to the counter during the load. Results are "
                + "written to store/load/TIME/. \"maelstrom serve\" shows them, even while the load runs.", "",
            "Exit status: 0 valid, 1 not valid, 2 can't tell, 254 bad arguments or another initial value, 255 the "
                + "nodes could not be reached."})
final class LoadCommand implements Callable<Integer> {
    private static final int MOST_CONNECTIONS = 1000;
    private static final int MOST_CLIENTS = 4096;

    @Spec
    private CommandSpec spec;

    @Option(names = "--connect", paramLabel = "NAME=HOST:PORT", required = true, hideParamSyntax = true,
            description = "A node's name and address. Repeat the flag for each node. Required.")
    private List<String> nodes;

    @Mixin
    private final TlsFlags tls = new TlsFlags();

    @Option(names = "--connections", paramLabel = "N", defaultValue = "1",
            description = "Number of connections to each node. Its clients share them. Default: ${DEFAULT-VALUE}")
    private int connections;

    @Option(names = "--rate", paramLabel = "RATE", defaultValue = "100",
            description = "Operations per second over all nodes. A third are adds, with deltas so different that a "
                + "lost or doubled add can't hide. Default: ${DEFAULT-VALUE}")
    private double rate;

    @Option(names = "--concurrency", paramLabel = "N[n]", defaultValue = "10n",
            description = "Number of clients; 4n means four per node. Default: ${DEFAULT-VALUE}")
    private String concurrency;

    @Option(names = "--time-limit", paramLabel = "SECONDS", defaultValue = "20",
            description = "How long clients send operations. Default: ${DEFAULT-VALUE}")
    private double timeLimit;

    @Option(names = "--recovery-time", paramLabel = "SECONDS", defaultValue = "5",
            description = "Time before the final reads, counted from when all nodes are reachable. Default: "
                + "${DEFAULT-VALUE}")
    private double recoveryTime;

    @Option(names = "--retry",
            description = "Repeat adds whose outcome is unknown, and adds that were refused temporarily, at another "
                + "node if there is one, for up to 60 s. Each add has a key, so it counts once, and the final sum "
                + "must be exact. Default: off")
    private boolean retry;

    @Option(names = "--initial-value", paramLabel = "N",
            description = "The counter's value before the load. If it has another, nothing is added. Required.")
    private Long initialValue;

    @Option(names = "--seed", paramLabel = "NUMBER",
            description = "Repeat the random choices: operations and their times. Default: a new seed each time")
    private Long seed;

    private final Path directory;

    /** @param directory the parent of {@code store/} */
    LoadCommand(Path directory) {
        this.directory = directory;
    }

    @Override
    public Integer call() throws InterruptedException {
        LoadOptions options = options();
        PrintWriter out = spec.commandLine().getOut();
        Console console = new Console(spec.commandLine().getErr());
        try {
            LoadResults result = run(options, console);
            out.println(ResultsJson.text(result));
            out.println();
            DelayRemark.of(result.valid(), result.stats(), result.latency()).ifPresent(out::println);
            if (result.warning() != null) {
                out.println(result.warning());
            }
            out.println(result.sentence());
            out.flush();
            return result.valid().exitStatus();
        } catch (IOException e) {
            console.line(e.getMessage());
        }
        return ExitStatus.COULD_NOT_RUN;
    }

    /** Runs the load, reports its progress, and stores its results. */
    private LoadResults run(LoadOptions options, Console console) throws IOException, InterruptedException {
        LoadRun run = new LoadRun(options, console::line);
        TestDirectory store = store();
        String command = Launcher.WORKBENCH.command(spec.commandLine().getParseResult().originalArgs());
        try (LiveFile file = new LiveFile(store.directory(), command, ResultsJson.tree(options.results()));
                Progress progress = new Progress(console, file, run::latest)) {
            try {
                LoadResults result = run.run();
                progress.over();
                store.writeResults(result);
                return result;
            } catch (IOException | OptionRules.InvalidOptionException e) {
                file.failed(e.getMessage());
                throw e;
            }
        }
    }

    private TestDirectory store() throws IOException {
        try {
            return TestDirectory.create(directory, "load", Instant.now());
        } catch (IOException e) {
            throw new IOException("The results can't be stored under '" + directory.toAbsolutePath() + "': "
                    + FileErrors.describe(e) + ".", e);
        }
    }

    /**
     * Validates the flags, and returns them as options.
     *
     * @throws OptionRules.InvalidOptionException if a flag is invalid
     */
    LoadOptions options() {
        OptionRules.requireRange("--rate", rate, 0.001, 1e9);
        OptionRules.requireRange("--time-limit", timeLimit, 0.1, 1e6);
        OptionRules.requireRange("--recovery-time", recoveryTime, 0, 1e6);
        OptionRules.require(initialValue != null, "--initial-value is missing. A load adds trillions, which can't be "
                + "undone. If this counter is only for tests, give its value, such as --initial-value 0");
        OptionRules.require(initialValue >= 0, "--initial-value is " + initialValue + ", but has to be 0 or more");
        Map<String, HostAndPort> targets = NetworkFlags.addresses("--connect", nodes);
        int clients = OptionRules.clients(concurrency, targets.size());
        OptionRules.requireRange("--connections", connections, 1, MOST_CONNECTIONS);
        OptionRules.require(clients <= (long) MOST_CLIENTS * connections * targets.size(),
                "--concurrency comes to " + clients + " clients, but " + MOST_CLIENTS
                + " for each connection are the most");
        return new LoadOptions(targets, tls.credentials(), connections, rate, clients, timeLimit, recoveryTime,
                retry, initialValue, seed == null ? new SplittableRandom().nextLong() : seed);
    }
}
