package gcounter.maelstrom.cli;

import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.maelstrom.web.RunForm;
import gcounter.maelstrom.web.RunPage;
import gcounter.maelstrom.web.RunQueue;
import gcounter.maelstrom.web.WebServer;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code maelstrom serve}: shows the store in a browser until it is interrupted. Main thread. */
@Command(name = "serve", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom serve [OPTIONS]",
        description = {"Shows the results in ./store in a browser: tests with their reports and files, running tests "
            + "live, comparisons of two tests, sweeps and benchmarks. The pages need no internet.", ""})
final class WebCommand implements Callable<Integer> {
    private static final int MOST_PORT = 65_535;
    private static final List<String> TEST = List.of("--bin", "--node-count", "--rate", "--concurrency",
            "--time-limit", "--latency", "--latency-dist", "--nemesis", "--nemesis-interval", "--recovery-time",
            "--deltas", "--availability", "--check-fresh", "--warm-up", "--seed");
    private static final List<String> SWEEP = List.of("--bin", "--rate", "--find-knee", "--most-p99",
            "--node-count", "--latency", "--concurrency", "--repeat", "--time-limit", "--warm-up", "--recovery-time",
            "--with", "--name", "--resume", "--again");

    @Spec
    private CommandSpec spec;

    @Option(names = {"-b", "--bind", "--host"}, paramLabel = "HOST", defaultValue = "localhost",
            description = "The address to listen on. With any address but loopback, everyone who can reach it can "
                + "read the store. Default: ${DEFAULT-VALUE}")
    private String host;

    @Option(names = {"-p", "--port"}, paramLabel = "PORT", defaultValue = "8080",
            description = "The port to listen on; 0 takes a free one. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(names = "--allow-runs",
            description = "Let visitors of the page start and cancel tests and sweeps. These run any program that "
                + "--bin names, so this works on loopback only. Default: off")
    private boolean allowRuns;

    private final Path directory;

    /** @param directory the parent of {@code store/} */
    WebCommand(Path directory) {
        this.directory = directory;
    }

    @Override
    public Integer call() throws InterruptedException {
        OptionRules.requireRange("--port", port, 0, MOST_PORT);
        InetSocketAddress address = new InetSocketAddress(host, port);
        OptionRules.require(!address.isUnresolved(), "--host is '" + host
                + "', which is not an address of this machine");
        OptionRules.require(!allowRuns || address.getAddress().isLoopbackAddress(), "--host is '" + host
                + "', which other machines can reach: --allow-runs is for loopback only");
        Console console = new Console(spec.commandLine().getErr());
        Path store = directory.resolve("store");
        try (WebServer server = new WebServer(store, address, allowRuns ? runPage(store) : null)) {
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "stop serving"));
            server.start();
            console.line("Shows " + store.toAbsolutePath().normalize() + " at " + server.url());
            new CountDownLatch(1).await();
            return 0;
        } catch (IOException e) {
            console.line("Can't listen at " + host + ":" + port + ": " + e.getMessage()
                    + ". Choose another --port, or 0 for any that is free.");
            return ExitStatus.COULD_NOT_RUN;
        }
    }

    private RunPage runPage(Path store) {
        Map<String, CommandLine> commands = Main.commandLine(directory).getSubcommands();
        List<RunForm> forms = List.of(new RunForm(commands.get("test").getCommandSpec(), TEST),
                new RunForm(commands.get("sweep").getCommandSpec(), SWEEP));
        return new RunPage(forms, arguments -> Main.complaint(directory, arguments),
                new RunQueue(directory.toAbsolutePath(), store.toAbsolutePath().resolve(".started-from-page.txt"),
                        () -> new TestProcess("-D" + TestDirectory.ANNOUNCES + "=true", Main.class.getName())));
    }
}
