package gcounter.bench.cli;

import gcounter.bench.baseline.Handicap;
import gcounter.bench.jmh.report.BenchReport;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Results;
import gcounter.bench.jmh.results.Score;
import gcounter.bench.jmh.runner.BenchmarkRun;
import gcounter.bench.jmh.runner.BuiltVariant;
import gcounter.bench.jmh.runner.Calibration;
import gcounter.bench.jmh.runner.Experiment;
import gcounter.bench.jmh.runner.WorkingTree;
import gcounter.bench.wholenode.NodeBenchmark;
import gcounter.lab.comparison.Finding;
import gcounter.lab.document.text.TextTable;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.TimeSpan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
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
            + " Exits 1 otherwise.", ""})
final class CalibrateCommand implements Callable<Integer> {
    private static final int NOT_PASSED = 1;
    private static final Calibration SAME = new Calibration(Calibration.Kind.STEADY, 0);
    private static final Calibration EXPLAINED = new Calibration(Calibration.Kind.EXPLAINED, 10);
    private static final Calibration BURSTS = new Calibration(Calibration.Kind.BURSTS, 10);
    private static final double PERCENT = 100;
    private static final String BENCHMARK = "NodeBenchmark -p node=counter -p mix=mixed -p window=4096"
            + " -jvmArgsAppend -D" + NodeBenchmark.WARM_ONLY + "=true";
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

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "3m", converter = TimeSpan.class,
            description = "How long the rounds of each experiment may take. Default: ${DEFAULT-VALUE}")
    private Duration budget;

    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path wanted;

    private final BenchContext context;

    CalibrateCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, CommandLineOptionException {
        bursts = Objects.requireNonNullElse(bursts, slower);
        List<Integer> counts = List.of(same, slower, explained, bursts);
        OptionRules.require(Collections.min(counts) >= 0 && Collections.max(counts) > 0,
                "--same, --slower, --explained and --bursts can't be negative, and one of them has to be more than 0");
        OptionRules.requireRange("--percent", percent, 0, Integer.MAX_VALUE);
        Path directory = context.directory(wanted).path();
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
        }
        new Results(scores, probe.environment(command(), List.of(), List.of(), Duration.ZERO))
                .write(directory.resolve(Results.FILE));
        List<List<String>> rows = Calibration.rows(scores);
        context.out().println("\n" + TextTable.of(rows.get(0), rows.subList(1, rows.size()))
                + "\nTo put this into the manual: counter-bench/bench readme --from " + directory);
        return Calibration.isPassed(scores) ? 0 : NOT_PASSED;
    }

    private String command() {
        return "bench calibrate --same " + same + " --slower " + slower + " --percent " + percent + " --explained "
                + explained + " --bursts " + bursts + " --budget " + budget.toSeconds() + "s";
    }

    private Score experiment(String kind, Calibration calibration, int number, Path directory)
            throws IOException, InterruptedException, CommandLineOptionException {
        String name = String.format(Locale.ROOT, "%s-%02d", kind, number);
        BenchReport report = measure(calibration, directory.resolve(name));
        Ratio ratio = report.findings().only(Finding::isDecisive).all().get(0).comparison().ratio();
        int row = 1 + report.explanations().stream().flatMap(why -> why.changes().stream())
                .map(Explanation.Change::function).toList().indexOf(Handicap.FUNCTION);
        String blame = "";
        if (calibration.equals(EXPLAINED)) {
            blame = "; " + Handicap.FUNCTION + (row > 0 ? " in row " + row : " is missing");
        }
        context.out().printf(Locale.ROOT, "%s: %s, %.3f times (%.3f to %.3f) after %d rounds%s%n", name,
                Calibration.word(ratio.direction()), ratio.value(), ratio.low(), ratio.high(),
                ratio.rounds(), blame);
        return calibration.score(number, ratio, row);
    }

    /** Runs an experiment silently. One that is done already is resumed without a budget, which only reads it. */
    private BenchReport measure(Calibration calibration, Path place)
            throws IOException, InterruptedException, CommandLineOptionException {
        Path unfinished = Files.createDirectories(place).resolve("unfinished");
        boolean isDone = Files.exists(place.resolve("report.html")) && !Files.exists(unfinished);
        Profile profile = calibration.equals(EXPLAINED) ? Profile.cpu : null;
        String[] jmh = (profile == null ? BENCHMARK : SHORT_BENCHMARK).split(" ");
        Experiment experiment = new Experiment(List.of(), List.of(new CommandLineOptions(jmh)),
                List.of(variant("a", 0, calibration), variant("b", calibration.percent(), calibration)), profile,
                StoppingRule.within(isDone ? Duration.ZERO : budget), Criteria.USUAL);
        PrintStream silence = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        if (!isDone) {
            Files.writeString(unfinished, "");
        }
        RunDirectory directory = new RunDirectory(place.resolve(Results.FILE), true);
        BenchmarkRun run = new BenchmarkRun(experiment, context.home(), directory, silence);
        BenchReport report = run.measure(null);
        Files.deleteIfExists(unfinished);
        return report;
    }

    /** Both sides have the agent, at the same interval, because its look at the clock takes CPU time too. */
    private static BuiltVariant variant(String name, int extraPercent, Calibration calibration) {
        String agent = Handicap.option(extraPercent / PERCENT, calibration.equals(BURSTS));
        return new BuiltVariant(name, null, new NodeJvm(null, agent));
    }
}
