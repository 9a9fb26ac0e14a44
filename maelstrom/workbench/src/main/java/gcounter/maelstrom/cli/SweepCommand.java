package gcounter.maelstrom.cli;

import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.Profiler;
import gcounter.lab.program.Revision;
import gcounter.lab.run.Environment;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.run.Provenance;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.maelstrom.sweep.Grid;
import gcounter.maelstrom.sweep.Point;
import gcounter.maelstrom.sweep.SeriesFlags;
import gcounter.maelstrom.sweep.Sweep;
import gcounter.maelstrom.sweep.SweepDirectory;
import gcounter.maelstrom.sweep.SweepReport;
import gcounter.maelstrom.sweep.SweepStore;
import gcounter.maelstrom.sweep.SweepTests;
import gcounter.node.ProgramVersion;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TimeSpan;
import gcounter.services.shell.Launcher;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code maelstrom sweep}: checks its flags, runs the sweep and prints the answer. Main thread. */
@Command(name = "sweep", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom sweep --bin [NAME=]PATH --rate RATES [OPTIONS] [-- ARGUMENTS]",
        description = {"Compares clusters, or finds out how much load they carry. It runs a short test for every "
            + "combination of the values given, and draws latency against throughput.", ""},
        footer = {"",
            "Each test runs in a process of its own. Each sweep gets a new directory below",
            "store/sweep/, with report.html, report.md, table.txt, sweep.csv, sweep.json",
            "and the tests. After an interruption, finished tests are reported, and",
            "--resume goes on.", "",
            "To find out whether a change matters, compare with the revision before it. The",
            "variants take turns, and the answer is a ratio with its confidence interval:",
            "  maelstrom sweep --bin maelstrom/counter --rev HEAD~1 --budget 5m",
            "      " + SweepReport.WARM_FLAGS, "",
            "The knee is the highest rate at which every test is valid, 99 %% of the",
            "operations start, and the 99th percentile of the latency is within a bound.",
            "Among the rates of --rate, that bound is ten times the variant's best.",
            "--find-knee searches with --most-p99 as the bound, and gives an interval. If",
            "the workbench or the machine gives out before the nodes, it says \"at least\":",
            "  maelstrom sweep --bin maelstrom/counter --rate 10000 --find-knee", "",
            "To compare this node with one of your own:",
            "  maelstrom sweep --name mine --bin ours=maelstrom/counter --bin mine=./my-node",
            "      --rate 1000,2000,4000,8000 --node-count 1,3 --concurrency 50n", "",
            "Exit status: 0 all tests are valid, 1 one is not valid, 2 can't tell for one,",
            "254 bad arguments, 255 a test could not run, or the sweep can't be resumed."})
final class SweepCommand implements Callable<Integer> {
    private static final Pattern NAME = Pattern.compile("(?!\\.+$)[A-Za-z0-9_.-]{1,64}");
    private static final double MOST = 1000;
    private static final int FEWEST_AT_KNEE = 3;
    private static final int WARM_UP = 4;
    private static final double MOST_RATE = 1e9;

    @Spec
    private CommandSpec spec;

    @Mixin
    private final SeriesFlags clusters = new SeriesFlags();

    @Option(names = "--rate", paramLabel = "RATES", split = ",", required = true, hideParamSyntax = true,
            description = "Operations per second, separated by commas. Required.")
    private List<Double> rates = List.of();

    @Option(names = "--find-knee",
            description = "Find the highest rate that each cluster carries, instead of measuring a grid. The search "
                + "starts at --rate, doubles or halves it, closes in, and measures the rates around the knee at "
                + "least three times. Default: off")
    private boolean findKnee;

    @Option(names = "--most-p99", paramLabel = "MILLIS", defaultValue = "10",
            description = "With --find-knee, a cluster carries a rate if 99 %% of the operations start, and 99 %% "
                + "finish within this time. Default: ${DEFAULT-VALUE}")
    private double mostP99;

    @Option(names = "--repeat", paramLabel = "N", defaultValue = "1",
            description = "Run every test this many times, and draw medians. Default: ${DEFAULT-VALUE}")
    private int repetitions;

    @Option(names = "--budget", paramLabel = "TIME", converter = TimeSpan.class,
            description = "Add rounds until the differences between the variants are clear, or this time is spent: "
                + "90s, 5m, 1h. Default: only the rounds of --repeat")
    private Duration budget;

    @Option(names = "--resume",
            description = "Go on with the sweep that --name names, or else with the newest one that had these flags, "
                + "and keep its tests. --repeat and --budget may differ. Refuses if the program, the JDK, the "
                + "machine or a variable that the node reads has changed. Default: a new sweep")
    private boolean resume;

    @Option(names = "--same-program", description = RunDirectory.SAME_PROGRAM_HELP)
    private boolean isSameProgram;

    @Option(names = "--again",
            description = "Delete the results of the sweep that --name names, and start afresh. Default: off")
    private boolean again;

    @Option(names = "--profile", paramLabel = "WHAT", hideParamSyntax = true,
            description = "Draw flame graphs: cpu, alloc or lock. Compared variants are profiled after the "
                + "rounds, and cpu lists the functions that changed most. Otherwise each node of each test gets a "
                + "graph. Default: none")
    private Profile profile;

    @Option(names = "--bisect", description = OverallVerdict.BISECT_HELP)
    private boolean bisect;

    @Option(names = "--time-limit", paramLabel = "SECONDS", defaultValue = "10",
            description = "Duration of each test, warm-up included. Default: ${DEFAULT-VALUE}")
    private long timeLimit;

    @Option(names = "--warm-up", paramLabel = "SECONDS",
            description = "Leave the first seconds of each test out of the latencies, and out of the rate that is "
                + "compared. Default: 4, or half of a test that is no longer than that")
    private String warmUp;

    @Option(names = "--recovery-time", paramLabel = "SECONDS", defaultValue = "2",
            description = "Time between the last operation and the final reads. Default: ${DEFAULT-VALUE}")
    private String recoveryTime;

    @Option(names = "--with", paramLabel = "FLAGS",
            description = "More flags for every test, quoted as one word: --with '--nemesis partition --report'. "
                + "Without --report, the tests of a sweep have no report of their own. Default: none")
    private String more = "";

    @Mixin
    private final JepsenFlags jepsen = new JepsenFlags();

    @Option(names = "--name", paramLabel = "NAME",
            description = "The sweep's directory below store/sweep. If it exists, --resume or --again is needed. "
                + "Default: the time")
    private String name;

    @Parameters(paramLabel = "ARGUMENTS", arity = "0..*",
            description = "Arguments for every node; those that begin with a dash have to come after a --.")
    private List<String> arguments = List.of();

    private final Path directory;
    private final SweepStore sweeps;

    /** @param directory where the store goes */
    SweepCommand(Path directory) {
        this.directory = directory;
        this.sweeps = new SweepStore(directory);
    }

    /** @throws OptionRules.InvalidOptionException if a flag is invalid */
    void check() {
        grid(true);
    }

    @Override
    public Integer call() throws InterruptedException {
        Console console = new Console(spec.commandLine().getErr());
        Grid grid = newGrid();
        try {
            Optional<String> noProfiler = profile == null ? Optional.empty() : Profiler.problem(profile);
            if (noProfiler.isPresent()) {
                throw new ExperimentException(noProfiler.get());
            }
            return resume ? resume(grid, console) : start(grid, console);
        } catch (Revision.BuildException e) {
            console.line(e.getMessage());
            return bisect && e.isBrokenRevision() ? OverallVerdict.UNDECIDED.bisectStatus() : ExitStatus.COULD_NOT_RUN;
        } catch (ExperimentException e) {
            console.line(e.getMessage());
            return ExitStatus.COULD_NOT_RUN;
        } catch (IOException e) {
            console.line("The sweep can't be stored in '" + sweeps.directory() + "': " + FileErrors.describe(e) + ".");
            return ExitStatus.COULD_NOT_RUN;
        }
    }

    /** Compared series are profiled after the rounds, and others in each test. */
    private Grid newGrid() {
        Grid profiled = grid(true);
        return profiled.compares() ? grid(false) : profiled;
    }

    private int start(Grid grid, Console console) throws IOException, InterruptedException, Revision.BuildException {
        SweepDirectory named = name == null ? null : sweeps.named(name);
        if (named != null && Files.exists(named.directory())) {
            OptionRules.require(again, "'" + named.directory() + "' exists: go on with --resume, replace its results "
                    + "with --again, or choose another --name");
        }
        Builds builds = grid.builds(Map.of(), console::line);
        // First, so that a mistyped revision deletes nothing. A bisect also asks about commits that change nothing.
        Grid built = grid.built(builds);
        Optional<String> unseenEdits = built.unseenEdits(grid.provenance(builds));
        OptionRules.require(bisect || unseenEdits.isEmpty(), unseenEdits.orElse(""));
        OptionRules.requireNone(built.refusal());
        if (named != null && again) {
            named.clear();
        }
        return run(grid, built, named == null ? sweeps.create() : named, builds, console);
    }

    private int resume(Grid grid, Console console) throws IOException, InterruptedException, Revision.BuildException {
        Path place = name == null ? sweeps.directory() : sweeps.named(name).directory();
        OptionRules.require(Files.isDirectory(place), "There is no '" + place + "': run the command in the directory "
                + "where the sweep began, and check its --name");
        SweepDirectory store = sweeps.find(name, grid).orElseThrow(() -> new OptionRules.InvalidOptionException(
                "'" + place + "' holds no sweep with these flags: give those of the sweep that is to go on, or start a "
                + "new one without --resume"));
        Builds builds = grid.builds(store.run().commits(), console::line);
        Grid built = grid.built(builds);
        OptionRules.requireNone(built.refusal());
        return run(grid, built, store, builds, console);
    }

    private int run(Grid grid, Grid built, SweepDirectory store, Builds builds, Console console)
            throws IOException, InterruptedException, Revision.BuildException {
        TestProcess workbench = new TestProcess("-D" + TestCommand.IN_A_SWEEP + "=true",
                "-D" + TestDirectory.ANNOUNCES + "=false", Main.class.getName());
        SweepTests tests = new SweepTests(built, store, workbench, test -> Main.testOptions(directory, test));
        Sweep sweep = new Sweep(tests, Launcher.WORKBENCH.portableCommand(typed().starting()), budget,
                environment(grid.provenance(builds), store.run().elapsed()), console::line);
        sweep.readEarlierTests(isSameProgram);
        store.requireOwnReports();
        store.store(grid, budget);
        TestDirectory.announce(store.directory(), console::line);
        String goOn = Launcher.WORKBENCH.command(typed().resuming(store));
        Interruption interruption = new Interruption(tests::close,
                () -> console.line("Interrupted. To go on: " + goOn));
        SweepReport report;
        try (interruption; Closeable _ = store.occupy()) {
            try {
                sweep.run();
                if (profile != null && !grid.profilesEachTest(profile)) {
                    sweep.explain(profile);
                }
            } catch (IOException e) {
                store.fail(FileErrors.describe(e));
                throw e;
            } finally {
                tests.close();
                report = sweep.writeReport();
                show(report, store, console);
            }
        }
        return status(report);
    }

    private SweepArguments typed() {
        return new SweepArguments(spec.commandLine().getParseResult().originalArgs(), more, name);
    }

    /** @param earlier how long the sweep took before this start */
    private Supplier<Environment> environment(Map<String, Provenance> series, Duration earlier) {
        EnvironmentProbe probe =
                new EnvironmentProbe(new EnvironmentProbe.Subject(ProgramVersion.number(), "", series));
        return () -> probe.environment("maelstrom sweep", List.of(), List.of(), InheritedVariables.ofNodes(), earlier);
    }

    /** The speed of a node that counts wrongly means nothing, so a bisect skips it. */
    private int status(SweepReport report) {
        int status = report.valid().exitStatus();
        OverallVerdict outcome = status == 0 ? report.answers().findings().outcome() : OverallVerdict.UNDECIDED;
        return bisect ? outcome.bisectStatus() : status;
    }

    private void show(SweepReport report, SweepDirectory store, Console console) {
        if (report == null) {
            return;
        }
        Path sweep = store.directory();
        PrintWriter out = spec.commandLine().getOut();
        out.println(report.figures(sweep));
        out.println("Report: " + sweep.resolve("report.html"));
        out.print(report.answer());
        out.flush();
        if (profile == null && !jepsen.isGiven()) {
            Explanation.hint(report.answers().findings(), Launcher.WORKBENCH, typed().resuming(store))
                    .ifPresent(console::line);
        }
    }

    /**
     * Returns the grid that the flags ask for.
     *
     * @param profilesEachTest whether {@code --profile} is passed on to the tests
     * @throws OptionRules.InvalidOptionException if a flag is invalid for any test
     */
    Grid grid(boolean profilesEachTest) {
        Grid grid = new Grid(clusters.series(arguments), rates.stream().distinct().sorted().toList(),
                findKnee ? Math.max(FEWEST_AT_KNEE, repetitions) : repetitions, findKnee ? mostP99 : Double.NaN,
                flags(profilesEachTest), jepsen.launcher());
        OptionRules.requireRange("--repeat", repetitions, 1, MOST);
        OptionRules.requireRange("--most-p99", mostP99, 0.001, MOST_RATE);
        OptionRules.require(!findKnee || rates.size() == 1, "--rate has " + rates.size()
                + " values, but --find-knee takes the one to begin with");
        OptionRules.require(name == null || NAME.matcher(name).matches(), "--name is '" + name
                + "', but has to be of letters, digits, '_', '.' and '-', and more than dots");
        OptionRules.require(!(resume && again), "--resume keeps a sweep's results, and --again deletes them: give one");
        OptionRules.require(resume || !isSameProgram, "--same-program needs --resume");
        OptionRules.require(!bisect || grid.compares() && (budget != null || repetitions > 1),
                "--bisect needs two variants to compare, as with --rev, and --budget or --repeat");
        for (Point point : grid.points()) {
            OptionRules.require(point.rate() > 0 && point.rate() <= MOST_RATE, "--rate is "
                    + OptionRules.plain(point.rate()) + ", but has to be more than 0 and at most "
                    + OptionRules.plain(MOST_RATE));
            // Reject an invalid test now, and not after an hour.
            String complaint = Main.complaint(directory, point.arguments(grid.flags()));
            OptionRules.require(complaint.isEmpty(), complaint.replaceFirst("\\.$", ""));
        }
        if (jepsen.isGiven()) {
            List<String> test = new ArrayList<>(List.of("test", "--bin", "any"));
            test.addAll(SweepArguments.testFlags(more));
            JepsenFlags.check(spec.commandLine().getParseResult(), Main.parse(directory, test));
        }
        return grid;
    }

    private List<String> flags(boolean profilesEachTest) {
        String usualWarmUp = OptionRules.plain(timeLimit <= WARM_UP ? timeLimit / 2.0 : WARM_UP);
        String recovery = jepsen.isGiven() ? JepsenFlags.RECOVERY_TIME : recoveryTime;
        List<String> flags = new ArrayList<>(List.of("--time-limit", Long.toString(timeLimit),
                "--warm-up", warmUp != null ? warmUp : usualWarmUp, "--recovery-time", recovery, "--no-report"));
        if (jepsen.isGiven()) {
            flags.addAll(List.of("--checks", "maelstrom"));
        }
        if (profile != null && profilesEachTest) {
            flags.add("--profile=" + profile);
        }
        flags.addAll(SweepArguments.testFlags(more));
        return flags;
    }
}
