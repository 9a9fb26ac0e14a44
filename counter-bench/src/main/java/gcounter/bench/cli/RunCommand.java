package gcounter.bench.cli;

import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.runner.BuiltVariant;
import gcounter.bench.tool.runner.Experiment;
import gcounter.bench.tool.runner.RevisionCheck;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.experiment.Variant;
import gcounter.lab.flags.JvmFlags;
import gcounter.lab.flags.VariantFlags;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.Profiler;
import gcounter.lab.program.Revision;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TimeSpan;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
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

/** The command {@code bench run}: runs any benchmarks, with JMH's own options. Main thread. */
@Command(name = "run", sortOptions = false,
        description = {"Any benchmarks, chosen and set up with JMH's own patterns and options.",
            "For example, two add paths; and your changes against the last commit:",
            "  bench run AddPathBenchmark.handlers4 -p path=node,lock -f 3",
            "  bench run NodeBenchmark --rev before=HEAD --budget 5m --profile cpu",
            CriteriaFlags.STATUS_HELP})
final class RunCommand implements Callable<Integer> {
    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path directory;

    @Option(names = "--budget", paramLabel = "TIME", converter = TimeSpan.class,
            description = "How long it may take, such as 90s or 10m. Default: five minutes, or a minute for each"
                + " comparison if that is more. With -f, the number of forks decides.")
    private Duration budget;

    @Mixin
    private final VariantFlags variants = new VariantFlags();

    @Mixin
    private final CriteriaFlags criteriaFlags = new CriteriaFlags();

    @Mixin
    private final AlternationFlag alternate = new AlternationFlag();

    @Option(names = "--profile", paramLabel = "WHAT", hideParamSyntax = true,
            description = "After the rounds, draw flame graphs of the variants, and of the differences within one"
                + " program: cpu, alloc or lock. cpu also lists the functions that changed most. Default: none")
    private Profile profile;

    @Option(names = "--bisect", description = OverallVerdict.BISECT_HELP)
    private boolean bisect;

    @Option(names = {"-h", "--help"}, description = "Show this help, and JMH's options.")
    private boolean help;

    @Parameters(paramLabel = "PATTERN [JMH OPTIONS]", description = "JMH's patterns and options.")
    private List<String> jmh = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    private final BenchContext context;

    private RunCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        CommandLineOptions options = new CommandLineOptions(jmh.toArray(String[]::new));
        checkPatterns(options);
        if (help) {
            spec.commandLine().usage(context.out());
            context.out().println("\nJMH's options:\n");
            options.showHelp();
        } else if (!printList(options)) {
            if (options.getIncludes().isEmpty()) {
                throw new CommandLineOptionException("which benchmarks? Give a part of their names, or . for all; "
                        + Launcher.BENCH.command("list") + " shows them");
            }
            if (options.getWarmupMode().hasValue() && options.getWarmupMode().get().isBulk()) {
                throw new CommandLineOptionException("-wm " + options.getWarmupMode().get() + " is not possible,"
                        + " because each comparison has forks of its own;"
                        + " -wmb PATTERN names what is to be warmed up in them");
            }
            if (!options.shouldFailOnError().orElse(true)) {
                throw new CommandLineOptionException("-foe false is not possible, because a comparison needs all of its"
                        + " variants; -e PATTERN leaves a benchmark out");
            }
            if (options.getJvm().hasValue()) {
                JvmFlags.checkJava("-jvm", Path.of(options.getJvm().get()));
            }
            return run(options);
        }
        return 0;
    }

    @SuppressWarnings("ReturnValueIgnored") // compiling is the check
    private static void checkPatterns(CommandLineOptions options) throws CommandLineOptionException {
        try {
            options.getIncludes().forEach(Pattern::compile);
            options.getExcludes().forEach(Pattern::compile);
            options.getWarmupIncludes().forEach(Pattern::compile);
        } catch (PatternSyntaxException e) {
            throw new CommandLineOptionException(GateFlags.Regex.explain(e) + ", such as AddPath; "
                    + Launcher.BENCH.command("list") + " shows all", e);
        }
    }

    private int run(CommandLineOptions options) throws Exception {
        List<Variant> wanted = variants.variants();
        Criteria criteria = criteriaFlags.criteria();
        boolean isGate = criteria.gate().hasThreshold();
        OptionRules.require(wanted.size() == 1 || criteria.by().isEmpty(),
                "--by is not possible with --rev, --jdk or --java-opts, because a run compares along one thing only;"
                + " run without it, and then use "
                + Launcher.BENCH.command("report", "DIR", "--by", criteria.by()) + " on its results");
        if (!wanted.contains(Variant.NONE) && options.getForkCount().orElse(1) == 0) {
            throw new CommandLineOptionException("-f 0 is not possible with --rev, --jdk or --java-opts, because each"
                    + " variant needs processes of its own");
        }
        List<String> typed = spec.root().commandLine().getParseResult().originalArgs();
        StoppingRule rule = budget == null ? null : StoppingRule.within(budget);
        Experiment experiment = new Experiment(typed, List.of(options), List.of(BuiltVariant.NONE), profile, rule,
                criteria, alternate.alternation());
        experiment.checkParameters(jmh);
        experiment.check(line -> context.err().println("bench: " + line));
        OptionRules.require(!(bisect || isGate) || wanted.size() > 1 || experiment.hasVariants(),
                (bisect ? "--bisect needs" : "--threshold and --fail-on need") + " a variant to compare with, such as"
                + " --rev, --by, or two values of -p options");
        Optional<String> noProfiler = profile == null ? Optional.empty() : Profiler.problem(profile);
        if (noProfiler.isPresent()) {
            context.err().println("bench: " + noProfiler.get());
            return ExitStatus.COULD_NOT_RUN;
        }
        try {
            Builds builds = new Builds(wanted, context.commits(), context.err()::println);
            experiment = experiment.with(wanted, context.home(), builds);
        } catch (Revision.BuildException e) {
            context.err().println("bench: " + e.getMessage());
            return bisect && e.isBrokenRevision() ? OverallVerdict.UNDECIDED.bisectStatus() : ExitStatus.COULD_NOT_RUN;
        }
        Optional<String> refusal = refusal(new RevisionCheck(experiment), isGate);
        if (refusal.isPresent()) {
            context.err().println("bench: " + refusal.get());
            return bisect ? OverallVerdict.UNDECIDED.bisectStatus() : ExitStatus.BAD_ARGUMENTS;
        }
        OptionRules.requireNone(experiment.uselessOptions());
        BenchReport report = context.answer(context.directory(directory), experiment);
        if (profile == null) {
            Explanation.hint(report.findings(), Launcher.BENCH, withoutOut(typed)).ifPresent(context.err()::println);
        }
        OverallVerdict outcome = report.findings().outcome();
        if (bisect) {
            return outcome.bisectStatus();
        }
        return isGate ? outcome.status() : 0;
    }

    /** A further run needs a directory of its own. */
    private static List<String> withoutOut(List<String> typed) {
        List<String> words = new ArrayList<>(typed);
        words.removeIf(word -> word.startsWith("--out="));
        int flag = words.indexOf("--out");
        if (flag >= 0) {
            words.subList(flag, flag + 2).clear();
        }
        return words;
    }

    /**
     * A gate and a bisect also ask about commits that leave the program unchanged, so they measure those. A resumed run
     * has passed this check, and a page may have been edited since.
     */
    private Optional<String> refusal(RevisionCheck revisions, boolean isGate) throws IOException {
        Optional<String> mixedCode = revisions.mixedCode();
        boolean isResumed = context.resumed() != null;
        return mixedCode.isPresent() || bisect || isGate || isResumed ? mixedCode : revisions.unseenEdits();
    }

    /** Prints the list that one of JMH's options asks for. Returns false if none does. */
    private boolean printList(CommandLineOptions options) throws Exception {
        Runner runner = new Runner(options,
                OutputFormatFactory.createFormatInstance(context.out(), VerboseMode.NORMAL));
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
    static CommandLine commandLine(BenchContext context) {
        return new CommandLine(new RunCommand(context)).setUnmatchedOptionsArePositionalParams(true);
    }
}
