package gcounter.bench.cli;

import com.google.common.collect.Lists;
import gcounter.bench.Home;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.runner.Experiment;
import gcounter.bench.tool.runner.MachineLock;
import gcounter.lab.run.Environment;
import gcounter.lab.run.RunDirectory;
import gcounter.node.ProgramVersion;
import gcounter.services.flags.ByteOrderMarks;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TimeSpan;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.exc.StreamReadException;

/** The entry point of {@code counter-bench/bench}, with its small commands. Main thread. */
@Command(name = "bench", mixinStandardHelpOptions = true, versionProvider = ProgramVersion.class,
        synopsisSubcommandLabel = "COMMAND", preprocessor = ByteOrderMarks.class,
        description = {"Measures the parts of the counter beside their baselines, with JMH, and says what the figures"
            + " show.", ""},
        footer = {"", "A run leaves results.json (JMH's format), results.environment.json, report.html, report.txt,"
            + " report.md, verdicts.json, plots/ and jmh.log in store/bench/<time>, or where --out says."})
public final class Bench {
    static final String OUT_HELP = "Where the files go. It must not hold another run's results. Default: "
            + "store/bench/<time>";

    private static final int BAD_ARGUMENTS = 254;
    private static final int FAILED = 255;
    /** A few combinations for each question, and as few forks as give an interval. */
    private static final List<String> QUICK = List.of(
            "^(?!.*(Flood|Arrival)) -f 3 -wi 1 -i 1 -p window=4096 -p storeMicros=1000 -p requests=900",
            "FloodBenchmark -p mix=mixed -p node=counter,mutex", "ArrivalBenchmark");

    private final BenchContext context;

    private Bench(BenchContext context) {
        this.context = context;
    }

    public static void main(String[] args) {
        MachineLock.takeFromJmh();
        System.exit(execute(Home.path(), System.out, System.err, args));
    }

    /** @param home the repository */
    static int execute(Path home, PrintStream out, PrintStream err, String... args) {
        return execute(new BenchContext(home, out, err), args);
    }

    static CommandLine commandLine(BenchContext context) {
        return new CommandLine(new Bench(context))
                .addSubcommand(RunCommand.commandLine(context))
                .addSubcommand(new ReportCommand(context))
                .addSubcommand(new CompareCommand(context.out(), context.err()))
                .addSubcommand(new FullCommand(context))
                .addSubcommand(new CalibrateCommand(context))
                .addSubcommand(new ReadmeCommand(context));
    }

    private static int execute(BenchContext context, String... args) {
        PrintStream err = context.err();
        CommandLine commandLine = commandLine(context);
        commandLine.setOut(new PrintWriter(context.out(), true, Charset.defaultCharset()))
                .setErr(new PrintWriter(err, true, Charset.defaultCharset()));
        commandLine.setParameterExceptionHandler((e, given) -> {
            err.println("bench: " + e.getMessage() + "; " + advice(commandLine, given));
            return BAD_ARGUMENTS;
        });
        commandLine.setExecutionExceptionHandler((e, command, parsed) -> fail(e, err));
        commandLine.setExitCodeExceptionMapper(e -> FAILED);
        if (args.length == 0) {
            commandLine.usage(err);
            return BAD_ARGUMENTS;
        }
        try {
            return commandLine.execute(args);
        } catch (Error e) {
            return fail(e, err);
        }
    }

    private static String advice(CommandLine commandLine, String... args) {
        String help = "see " + Launcher.BENCH.command("--help");
        if (Stream.of(args).anyMatch(commandLine.getSubcommands()::containsKey)) {
            return help;
        }
        return help + " for the commands. JMH's patterns and options come after 'run': "
                + Launcher.BENCH.command(Lists.asList("run", args));
    }

    /** No failure may exit with 1 as the JVM would, because a script takes that for "slower". */
    private static int fail(Throwable failure, PrintStream err) {
        if (failure instanceof CommandLineOptionException || failure instanceof OptionRules.InvalidOptionException) {
            err.println("bench: " + failure.getMessage());
            return BAD_ARGUMENTS;
        }
        if (failure instanceof IOException e) {
            err.println("bench: " + FileErrors.describe(e));
        } else if (failure instanceof StreamReadException e) {
            err.println("bench: a file of the run is damaged, so start a new run: " + e.getOriginalMessage());
        } else {
            err.println("bench: an internal error ended the command, so there is no verdict:");
            failure.printStackTrace(err);
        }
        return FAILED;
    }

    @Command(name = "quick", mixinStandardHelpOptions = true, sortOptions = false,
            description = "Every question, with few combinations and three forks: fifteen minutes on two cores.")
    int quick(@Option(names = "--out", paramLabel = "DIR", description = OUT_HELP) Path directory,
            @Mixin AlternationFlag alternate) throws Exception {
        Experiment experiment = new Experiment(alternate.addTo(List.of("quick")), Experiment.parse(QUICK), null,
                alternate.alternation());
        context.measure(context.directory(directory), experiment);
        return 0;
    }

    @Command(name = "resume", mixinStandardHelpOptions = true,
            description = "Goes on with a run that was interrupted, failed or can't tell, and keeps what it has."
                + " Refuses if the programs, the variables or the machine have changed.")
    int resume(@Parameters(paramLabel = "DIR", description = "The run's directory.") Path directory,
            @Option(names = "--budget", paramLabel = "TIME", converter = TimeSpan.class,
                    description = "Add rounds for this much more time, or until all is decided: 90s, 10m. Default:"
                        + " only complete the run") Duration extraBudget,
            @Option(names = "--same-program", description = RunDirectory.SAME_PROGRAM_HELP) boolean isSameProgram)
            throws Exception {
        if (Files.notExists(directory)) {
            throw new IOException("there is no " + directory.toAbsolutePath() + ": give the directory of a run");
        }
        Environment environment = Environment.read(Environment.beside(Results.fileOf(directory)));
        if (environment == null || environment.arguments().isEmpty()) {
            throw new IOException(directory + " does not say what was run there: start it again with its command");
        }
        BenchContext resuming =
                new BenchContext(context.home(), context.out(), context.err(), directory, extraBudget, isSameProgram);
        return execute(resuming, environment.arguments().toArray(String[]::new));
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "The benchmarks with their parameters.")
    int list() throws Exception {
        CommandLineOptions all = new CommandLineOptions();
        new Runner(all, OutputFormatFactory.createFormatInstance(context.out(), VerboseMode.NORMAL))
                .listWithParams(all);
        return 0;
    }
}
