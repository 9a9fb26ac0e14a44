package gcounter.bench.cli;

import gcounter.bench.baseline.Handicap;
import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.Alternation;
import gcounter.bench.tool.runner.BenchmarkRun;
import gcounter.bench.tool.runner.BuiltVariant;
import gcounter.bench.tool.runner.Calibration;
import gcounter.bench.tool.runner.Experiment;
import gcounter.bench.tool.runner.RunFiles;
import gcounter.bench.tool.runner.WorkingTree;
import gcounter.bench.wholenode.NodeBenchmark;
import gcounter.lab.comparison.Finding;
import gcounter.lab.document.text.TextTable;
import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Phase;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.CpuClock;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.program.Revision;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.run.Environment;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TimeSpan;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench calibrate}: runs experiments whose result is known beforehand. Main thread. */
@Command(name = "calibrate", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Shows whether experiments can be trusted on this machine: compares the node with itself, and"
            + " with a node that takes more CPU time on purpose.",
            "Each is an experiment as 'bench run NodeBenchmark --rev' makes it. The same command with the same --out"
            + " keeps the experiments that are done.",
            "Exits 0 when the node equalled itself in 19 of 20 experiments, and the slower one, its guilty"
            + " function and the bursts were each found in 9 of 10. With fewer experiments, all have to be right."
            + " The interval of each control has to come within 5 %% of 1, and to rule out a difference of 40 %%."
            + " Exits 1 otherwise.", ""})
final class CalibrateCommand implements Callable<Integer> {
    private static final int NOT_PASSED = 1;
    private static final Calibration SAME = new Calibration(Calibration.Kind.STEADY, 0);
    private static final Calibration EXPLAINED = new Calibration(Calibration.Kind.EXPLAINED, 10);
    private static final Calibration BURSTS = new Calibration(Calibration.Kind.BURSTS, 10);
    private static final int SAME_PER_CONTROL = 20;
    private static final String COMMAND = "bench calibrate";
    private static final String UNFINISHED = "unfinished";
    private static final double PERCENT = 100;
    private static final String COLD_AND_WARM = "NodeBenchmark -p node=counter -p mix=mixed -p window=4096";
    private static final String BENCHMARK = COLD_AND_WARM + " -jvmArgsAppend -D" + NodeBenchmark.WARM_ONLY + "=true";
    /** Half the usual iterations are enough for the larger slowdown. */
    private static final String SHORT_BENCHMARK = BENCHMARK + " -i 30";

    @Option(names = "--same", paramLabel = "N", defaultValue = "20",
            description = "How often to compare the node with itself. Default: ${DEFAULT-VALUE}")
    private int same;

    @Option(names = "--slower", paramLabel = "N", defaultValue = "10",
            description = "How often to compare it with the slower one. Default: ${DEFAULT-VALUE}")
    private int slower;

    @Option(names = "--percent", paramLabel = "N", defaultValue = "5",
            description = "How much more CPU time the slower one takes. Default: ${DEFAULT-VALUE}")
    private int percent;

    @Option(names = "--explained", paramLabel = "N", defaultValue = "10",
            description = "How often to compare it with a node that takes 10 %% more, and to look for the guilty"
                + " function in the first three rows of --profile cpu. Default: ${DEFAULT-VALUE}")
    private int explained;

    @Option(names = "--bursts", paramLabel = "N",
            description = "How often to compare it with a node that takes 10 %% more, in one burst each second."
                + " Default: as often as --slower")
    private Integer bursts;

    @Option(names = "--controls", paramLabel = "N",
            description = "How often to run the eight controls: the node against itself with a default option, an"
                + " unused JVM property, the same JDK and the same commit, each in a benchmark and in a sweep."
                + " Default: once for every 20 of --same")
    private Integer controls;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "3m", converter = TimeSpan.class,
            description = "How long the rounds of each experiment may take. Default: ${DEFAULT-VALUE}")
    private Duration budget;

    @Option(names = "--out", paramLabel = "DIR", description = "Where the files go. Default: store/bench/<time>")
    private Path wanted;

    private final BenchContext context;

    CalibrateCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, CommandLineOptionException {
        bursts = Objects.requireNonNullElse(bursts, slower);
        controls = Objects.requireNonNullElse(controls, same / SAME_PER_CONTROL);
        List<Integer> counts = List.of(same, slower, explained, bursts, controls);
        OptionRules.require(Collections.min(counts) >= 0 && Collections.max(counts) > 0,
                "--same, --slower, --explained, --bursts and --controls can't be negative,"
                + " and one of them has to be more than 0");
        OptionRules.requireRange("--percent", percent, 0, Integer.MAX_VALUE);
        if (!CpuClock.readsOtherProcesses()) {
            throw new ExperimentException("calibrate compares the CPU times of nodes, which are not measured on this"
                    + " system; run it on Linux");
        }
        Path directory = context.directory(wanted).path();
        requireNoOtherResults(directory.resolve(Results.FILE));
        EnvironmentProbe probe = WorkingTree.probe(context.home());
        List<Score> scores = new ArrayList<>();
        // The kinds take turns, so that a noisy hour affects all alike.
        for (int number = 1; number <= Collections.max(counts); number++) {
            if (number <= same) {
                scores.add(experiment("same", SAME, number, directory));
            }
            if (number <= slower) {
                Calibration steady = new Calibration(Calibration.Kind.STEADY, percent);
                scores.add(experiment("slower-by-" + percent, steady, number, directory));
            }
            if (number <= explained) {
                scores.add(experiment("explained", EXPLAINED, number, directory));
            }
            if (number <= bursts) {
                scores.add(experiment("bursts", BURSTS, number, directory));
            }
            if (number <= controls) {
                for (Control control : Control.values()) {
                    scores.addAll(control(control, number, directory));
                }
            }
        }
        InheritedVariables variables = InheritedVariables.ofNodes();
        new Results(scores, probe.environment(command(), List.of(), List.of(), variables, Duration.ZERO))
                .write(directory.resolve(Results.FILE));
        List<List<String>> rows = Calibration.rows(scores);
        context.out().println("\n" + TextTable.of(rows.getFirst(), rows.subList(1, rows.size()))
                + "\nTo put this into the manual: " + Launcher.BENCH.command("readme", "--from", directory.toString()));
        return Calibration.isPassed(scores) ? 0 : NOT_PASSED;
    }

    /** The results of an earlier calibration may be replaced, because they only sum up experiments that are kept. */
    private static void requireNoOtherResults(Path results) {
        Path record = Environment.beside(results);
        Environment earlier = Environment.read(record);
        if (earlier == null || !earlier.command().startsWith(COMMAND)) {
            RunFiles.requireAbsent(List.of(results, record));
        }
    }

    private String command() {
        return COMMAND + " --same " + same + " --slower " + slower + " --percent " + percent + " --explained "
                + explained + " --bursts " + bursts + " --controls " + controls
                + " --budget " + budget.toSeconds() + "s";
    }

    private Score experiment(String kind, Calibration calibration, int number, Path directory)
            throws IOException, InterruptedException, CommandLineOptionException {
        String name = String.format(Locale.ROOT, "%s-%02d", kind, number);
        Path place = directory.resolve(name);
        BenchReport report = measure(handicapped(calibration, rule(place)), place);
        Ratio ratio = report.findings().only(Finding::isDecisive).all().getFirst().comparison().ratio();
        int row = 1 + report.explanations().stream().flatMap(why -> why.changes().stream())
                .map(Explanation.Change::function).toList().indexOf(Handicap.FUNCTION);
        String blame = "";
        if (calibration.equals(EXPLAINED)) {
            blame = "; " + Handicap.FUNCTION + (row > 0 ? " in row " + row : " is missing");
        }
        context.out().println(name + ": " + describe(ratio) + blame);
        return calibration.score(number, ratio, row);
    }

    /** Runs a control in a benchmark and in a sweep. */
    private List<Score> control(Control control, int number, Path directory)
            throws IOException, InterruptedException, CommandLineOptionException {
        if (control == Control.REV && !Files.exists(context.home().resolve(".git"))) {
            context.out().println("The control of --rev is skipped, because it needs a clone.");
            return List.of();
        }
        Path place = directory.resolve(String.format(Locale.ROOT, "control%s-%02d", control.sweepFlag, number));
        List<Score> scores = new ArrayList<>();
        scores.addAll(scores("bench " + control.benchFlag, number, benchmark(control, place.resolve("bench"))));
        scores.addAll(scores("sweep " + control.sweepFlag, number,
                ControlSweep.measure(control, place.resolve("sweep"), budget)));
        return scores;
    }

    private Map<Phase, Ratio> benchmark(Control control, Path place)
            throws IOException, InterruptedException, CommandLineOptionException {
        CommandLineOptions jmh = new CommandLineOptions(control.jmhArguments(COLD_AND_WARM));
        Experiment experiment = new Experiment(List.of(), List.of(jmh), rule(place), Alternation.OURS);
        try {
            Builds builds = new Builds(control.variants(), Map.of(), context.err()::println);
            experiment = experiment.with(control.variants(), context.home(), builds);
        } catch (Revision.BuildException e) {
            throw new IOException(e.getMessage(), e);
        }
        Map<Phase, Ratio> ratios = new EnumMap<>(Phase.class);
        measure(experiment, place).findings().all().stream().map(Finding::comparison)
                .filter(comparison -> comparison.phase().isPart())
                .forEach(comparison -> ratios.put(comparison.phase(), comparison.ratio()));
        return ratios;
    }

    /** Prints the ratios of a control, and returns their stored form. On a slow machine, a sweep has no warm one. */
    private List<Score> scores(String control, int number, Map<Phase, Ratio> ratios) {
        List<Score> scores = new ArrayList<>();
        ratios.forEach((phase, ratio) -> {
            String name = control + phase.suffix();
            if (phase == Phase.WARM && ratio.rounds() == 0) {
                context.out().println(name + ": not measured, because the node served too few operations");
            } else {
                context.out().println(name + ": " + describe(ratio));
                scores.add(Calibration.ofControl(name).score(number, ratio, 0));
            }
        });
        return scores;
    }

    private static String describe(Ratio ratio) {
        String verdict = Calibration.word(ratio.direction());
        return "CPU time " + RatioLabel.times(ratio) + ", " + verdict + " after " + ratio.rounds() + " rounds";
    }

    private static Experiment handicapped(Calibration calibration, StoppingRule rule)
            throws CommandLineOptionException {
        Profile profile = calibration.equals(EXPLAINED) ? Profile.cpu : null;
        String[] jmh = (profile == null ? BENCHMARK : SHORT_BENCHMARK).split(" ");
        return new Experiment(List.of(), List.of(new CommandLineOptions(jmh)),
                List.of(variant("a", 0, calibration), variant("b", calibration.percent(), calibration)), profile,
                rule, Criteria.USUAL, Alternation.OURS);
    }

    /** An experiment that is done already is resumed without a budget, which only reads it. */
    private StoppingRule rule(Path place) {
        return StoppingRule.within(isDone(place) ? Duration.ZERO : budget);
    }

    private static boolean isDone(Path place) {
        return Files.exists(place.resolve(BenchReport.PAGE)) && !Files.exists(place.resolve(UNFINISHED));
    }

    /** Runs an experiment silently. */
    private BenchReport measure(Experiment experiment, Path place) throws IOException, InterruptedException {
        Path unfinished = Files.createDirectories(place).resolve(UNFINISHED);
        PrintStream silence = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        if (!isDone(place)) {
            Files.writeString(unfinished, "");
        }
        RunDirectory directory = new RunDirectory(place.resolve(Results.FILE), true);
        BenchmarkRun run = new BenchmarkRun(experiment, context.home(), directory, silence);
        BenchReport report = run.measure(null, false);
        Files.deleteIfExists(unfinished);
        return report;
    }

    /** Both sides have the agent, at the same interval, because its look at the clock takes CPU time too. */
    private static BuiltVariant variant(String name, int extraPercent, Calibration calibration) {
        String agent = Handicap.option(extraPercent / PERCENT, calibration.equals(BURSTS));
        return new BuiltVariant(name, null, new NodeJvm(null, agent));
    }
}
