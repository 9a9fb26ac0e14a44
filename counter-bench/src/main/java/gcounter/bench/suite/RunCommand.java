package gcounter.bench.suite;

import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.sweep.Variant;
import gcounter.bench.sweep.VariantFlags;
import gcounter.maelstrom.cli.TimeSpan;
import gcounter.maelstrom.profile.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bench run}: any benchmarks, with JMH's own options. Main thread. */
@Command(name = "run", sortOptions = false,
        description = {"Any benchmarks, chosen and set up with JMH's own patterns and options.",
            "For example, some contenders; and the node with your changes against the last commit:",
            "  bench run AddPathBenchmark.handlers4 -p path=node,lock -f 3",
            "  bench run NodeBenchmark --rev before=HEAD --budget 5m --profile cpu"})
final class RunCommand implements Callable<Integer> {
    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path directory;

    @Option(names = "--budget", paramLabel = "TIME", converter = TimeSpan.class,
            description = "How long it may take, such as 90s or 10m. Default: a minute for each comparison, and five at"
                + " the least. With -f, the number of forks decides.")
    private Duration budget;

    @Mixin
    private final VariantFlags variants = new VariantFlags();

    @Option(names = "--profile", paramLabel = "WHAT", hideParamSyntax = true,
            description = "Draw a flame graph for each contender: cpu, alloc or lock. Default: none")
    private Profile profile;

    @Option(names = {"-h", "--help"}, description = "Show this help, and JMH's options.")
    private boolean help;

    @Parameters(paramLabel = "PATTERN [JMH OPTIONS]", description = "JMH's patterns and options.")
    private List<String> jmh = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    private final Session session;

    private RunCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        CommandLineOptions options = new CommandLineOptions(jmh.toArray(String[]::new));
        if (help) {
            spec.commandLine().usage(session.out());
            session.out().println("\nJMH's options:\n");
            options.showHelp();
        } else if (!isAnswered(options)) {
            if (options.getIncludes().isEmpty()) {
                throw new CommandLineOptionException("which benchmarks? Give a part of their names, or . for all;"
                        + " bench list shows them");
            }
            if (options.getWarmupMode().hasValue() && options.getWarmupMode().get().isBulk()) {
                throw new CommandLineOptionException("-wm " + options.getWarmupMode().get() + " is not possible,"
                        + " because each comparison has forks of its own;"
                        + " -wmb PATTERN names what is to be warmed up in them");
            }
            if (!options.shouldFailOnError().orElse(true)) {
                throw new CommandLineOptionException("-foe false is not possible, because a comparison needs all of its"
                        + " contenders; -e PATTERN leaves a benchmark out");
            }
            session.measure(session.directory(directory), new Experiment(
                    spec.root().commandLine().getParseResult().originalArgs(), List.of(options), variants(options),
                    profile, budget == null ? null : StoppingRule.within(budget)));
        }
        return 0;
    }

    private List<BuiltVariant> variants(CommandLineOptions options) throws Exception {
        List<Variant> wanted = variants.variants();
        if (wanted.size() == 1) {
            return List.of(BuiltVariant.NONE);
        }
        if (options.getForkCount().orElse(1) == 0) {
            throw new CommandLineOptionException("-f 0 is not possible with --rev, --jdk or --java-opts, because each"
                    + " variant needs processes of its own");
        }
        return BuiltVariant.of(wanted, session.home(), session.err()::println);
    }

    /** Answers what JMH answers without a run. */
    private boolean isAnswered(CommandLineOptions options) throws Exception {
        Runner runner = new Runner(options,
                OutputFormatFactory.createFormatInstance(session.out(), VerboseMode.NORMAL));
        if (options.shouldList()) {
            runner.list();
        } else if (options.shouldListWithParams()) {
            runner.listWithParams(options);
        } else if (options.shouldListProfilers()) {
            options.listProfilers();
        } else if (options.shouldListResultFormats()) {
            options.listResultFormats();
        } else {
            return false;
        }
        return true;
    }

    /** JMH's options begin with one dash, and are not picocli's. */
    static CommandLine commandLine(Session session) {
        return new CommandLine(new RunCommand(session)).setUnmatchedOptionsArePositionalParams(true);
    }
}
