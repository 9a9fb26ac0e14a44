package gcounter.bench.suite;

import gcounter.bench.baseline.Handicap;
import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.experiment.Verdict;
import gcounter.bench.report.Contest;
import gcounter.bench.report.Results;
import gcounter.bench.report.Score;
import gcounter.maelstrom.cli.TimeSpan;
import gcounter.maelstrom.plot.TextTable;
import gcounter.maelstrom.program.NodeJvm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench calibrate}: experiments whose result is known beforehand. Main thread. */
@Command(name = "calibrate", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Shows whether experiments can be trusted on this machine: compares the node with itself, and"
            + " with a node that takes more CPU time on purpose.",
            "Each is an experiment as 'bench run NodeBenchmark --rev' makes it. The same command with the same --out"
            + " keeps the experiments that are done.",
            "Exits 0 when the node equalled itself in 19 of 20 experiments and the slower one was found in 9 of 10,"
            + " and 1 otherwise.", ""})
final class CalibrateCommand implements Callable<Integer> {
    private static final int NOT_PASSED = 1;
    private static final double PERCENT = 100;
    private static final String[] BENCHMARK = {"NodeBenchmark", "-p", "node=counter", "-p", "mix=mixed", "-p",
        "window=4096"};

    @Option(names = "--same", paramLabel = "N", defaultValue = "20",
            description = "How often to compare the node with itself. Default: ${DEFAULT-VALUE}")
    private int same;

    @Option(names = "--slower", paramLabel = "N", defaultValue = "10",
            description = "How often to compare it with the slower one. Default: ${DEFAULT-VALUE}")
    private int slower;

    @Option(names = "--percent", paramLabel = "N", defaultValue = "5",
            description = "How much more CPU time the slower one takes. Default: ${DEFAULT-VALUE}")
    private int percent;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "90s", converter = TimeSpan.class,
            description = "How long each experiment may take. Default: ${DEFAULT-VALUE}")
    private Duration budget;

    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path wanted;

    private final Session session;

    CalibrateCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, RunnerException, CommandLineOptionException {
        Path directory = session.directory(wanted).path();
        Surroundings surroundings = new Surroundings(session.home());
        List<Score> equals = new ArrayList<>();
        List<Score> handicapped = new ArrayList<>();
        for (int number = 1; number <= Math.max(same, slower); number++) { // both kinds get their share of a noisy hour
            if (number <= same) {
                equals.add(experiment("same", 0, number, directory));
            }
            if (number <= slower) {
                handicapped.add(experiment("slower", percent, number, directory));
            }
        }
        List<Score> scores = Stream.of(equals, handicapped).flatMap(List::stream).toList();
        new Results(scores, surroundings.environment(command(), List.of(), List.of(), Duration.ZERO))
                .write(directory.resolve(Results.FILE));
        List<List<String>> rows = Calibration.rows(scores);
        session.out().println("\n" + TextTable.of(rows.get(0), rows.subList(1, rows.size()))
                + "\nTo put this into the READMEs: counter-bench/bench readme --from " + directory);
        return Calibration.isPassed(scores) ? 0 : NOT_PASSED;
    }

    private String command() {
        return "bench calibrate --same " + same + " --slower " + slower + " --percent " + percent + " --budget "
                + budget.toSeconds() + "s";
    }

    private Score experiment(String kind, int handicap, int number, Path directory)
            throws IOException, RunnerException, CommandLineOptionException {
        String name = String.format(Locale.ROOT, "%s-%02d", kind, number);
        Path place = directory.resolve(name);
        // The report is the last file of an experiment.
        Results results = Files.exists(place.resolve("report.html")) ? Results.read(place) : measure(handicap, place);
        Contest contest = Contest.of(results.scores()).get(0);
        Ratio ratio = contest.ratio(contest.contenders().get(1));
        session.out().printf(Locale.ROOT, "%s: %s, %.3f times (%.3f to %.3f) after %d rounds%n", name,
                Calibration.word(Verdict.of(ratio).outcome()), ratio.value(), ratio.low(), ratio.high(),
                ratio.rounds());
        return Calibration.score(handicap, number, ratio);
    }

    /** Runs an experiment as {@code bench run} does, without its lines for each fork. */
    private Results measure(int handicap, Path place) throws IOException, RunnerException, CommandLineOptionException {
        PrintStream silence = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new BenchmarkRun(session.home(), RunDirectory.fresh(place), silence).measure(new Experiment(List.of(),
                List.of(new CommandLineOptions(BENCHMARK)), List.of(variant("a", 0), variant("b", handicap)), null,
                StoppingRule.within(budget)));
    }

    private static BuiltVariant variant(String name, int handicap) {
        return new BuiltVariant(name, null, new NodeJvm(null, Handicap.option(handicap / PERCENT)));
    }
}
