package gcounter.bench.tool.runner;

import com.google.common.base.Stopwatch;
import gcounter.bench.Home;
import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Results;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.experiment.RunProgress;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.run.Environment;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.Fingerprint;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.run.RunDirectory;
import gcounter.services.flags.FileErrors;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs an experiment with JMH: the rounds, then the profiles, then the report. It also writes the report after an
 * interruption or a failure. Main thread.
 */
public final class BenchmarkRun {
    private final Experiment experiment;
    private final RunDirectory directory;
    private final RunFiles files;
    private final Path file;
    private final PrintStream err;
    private final EnvironmentProbe probe;
    private final InheritedVariables variables;
    /** The time that the run took before it was resumed. */
    private final Duration earlier;
    private final Stopwatch measuring = Stopwatch.createUnstarted();
    private List<Trial> alternating = List.of();
    private Fingerprint programs = Fingerprint.NONE;
    private BenchReport report;

    /** @param home the repository */
    public BenchmarkRun(Experiment experiment, Path home, RunDirectory directory, PrintStream err) {
        this.experiment = experiment;
        this.directory = directory;
        this.files = new RunFiles(directory, experiment.jmh());
        this.file = directory.results();
        this.err = err;
        this.probe = WorkingTree.probe(home, experiment.variants());
        boolean startsNodes = experiment.trials().stream().anyMatch(Trial::isWholeNode);
        this.variables = startsNodes ? InheritedVariables.ofNodes() : InheritedVariables.of(System.getenv(), "");
        this.earlier = directory.elapsed();
    }

    /**
     * @param extraBudget the time for more rounds, beyond those that the experiment has planned; null for none
     * @param isSameProgram whether the user has declared that changes of the programs' files don't matter
     * @throws IOException if a benchmark fails; earlier results are kept
     */
    public BenchReport measure(Duration extraBudget, boolean isSameProgram) throws IOException, InterruptedException {
        List<String> skipped = new ArrayList<>();
        Platform platform = Platform.current();
        List<Trial> trials = trials(platform, line -> skipped.add("bench: " + line));
        skipped.forEach(err::println);
        alternating = experiment.alternation().select(trials, experiment.criteria(), experiment.jmh(),
                line -> err.println("bench: " + line));
        programs = programs(trials);
        requireNoChange(isSameProgram);
        files.check();
        ResultsFile results = new ResultsFile(file, trials, experiment.criteria(), platform.confinesNodes());
        MachineLock lock = new MachineLock();
        try (lock; JmhLog log = new JmhLog(files);
                Interruption interruption = new Interruption(BenchmarkRun::stopForks, this::sayHowToGoOn)) {
            if (!Files.exists(file)) {
                Files.deleteIfExists(Environment.beside(file)); // no round has measured what it records
                writeEnvironment(List.of()); // now, so that a killed run can be resumed
            }
            try {
                Rounds rounds = extraBudget == null ? experiment.rounds(trials)
                        : experiment.roundsUntil(earlier.plus(extraBudget));
                RunProgress progress = rounds.progress(trials.size(), this::elapsed);
                Forks forks = new Forks(experiment.jmh(), alternating, programs, log, results, directory.path(),
                        interruption, progress, err);
                run(trials, rounds, forks);
            } finally {
                finish(results);
            }
        } catch (ExperimentException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("the run can't be stored in " + directory.path() + ": " + FileErrors.describe(e)
                    + ". Check the free space and the permissions there. " + howToGoOn(), e);
        }
        if (report == null) {
            throw new ExperimentException("the time was over before the first round; --budget gives more");
        }
        skipped.forEach(err::println); // again, because the rounds have scrolled them away
        return report;
    }

    /** A gate skips nothing, because it must not pass for lack of a benchmark. */
    private List<Trial> trials(Platform platform, Consumer<String> skipped) {
        if (experiment.criteria().gate().hasThreshold()) {
            return experiment.trials();
        }
        return platform.measurable(experiment.trials(), skipped);
    }

    private void requireNoChange(boolean isSameProgram) throws ExperimentException {
        List<String> changes = new ArrayList<>(directory.changes(environment(List.of())));
        if (!isSameProgram && changes.isEmpty()) {
            directory.programChange(programs).ifPresent(changes::add);
        }
        if (Files.exists(file) && !changes.isEmpty()) {
            throw new ExperimentException("the run in " + directory.path() + " can't go on, because its rounds measured"
                    + " something else. " + String.join(" ", changes)
                    + " Go back to that state, or start a new run in another directory.");
        }
    }

    /** The jar of the benchmarks counts too. It also has the node's classes for the benchmarks inside one JVM. */
    private static Fingerprint programs(List<Trial> trials) throws IOException {
        Fingerprint all = Files.isRegularFile(Home.code()) ? Fingerprint.NONE.with("", Home.code()) : Fingerprint.NONE;
        for (Trial one : trials) {
            BuiltVariant variant = one.variant();
            String options = variant.jvm().options();
            all = all.withJvm(one.isWholeNode() ? JvmOptions.ofANode(options) : options);
            if (one.isWholeNode()) {
                all = all.with(variant.counter() == null ? "" : variant.name(), one.node().program());
            } else if (variant.counter() != null) {
                all = all.with(variant.name(), variant.jar());
            }
        }
        return all;
    }

    private void run(List<Trial> trials, Rounds rounds, Forks forks) throws IOException, InterruptedException {
        List<BenchmarkGroup> groups = BenchmarkGroup.of(trials, forks, experiment.criteria());
        measuring.start();
        rounds.run(groups, this::elapsed, line -> err.println("bench: " + line));
        forks.profilers().announce(trials, err);
        if (experiment.profile() != null) {
            for (BenchmarkGroup group : groups) {
                forks.profile(group.variants(), experiment.profile());
            }
        }
    }

    private Duration elapsed() {
        return earlier.plus(measuring.elapsed());
    }

    private static void stopForks() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
    }

    private void sayHowToGoOn() {
        err.println("bench: interrupted; what was measured is in " + directory.path() + ". " + howToGoOn());
    }

    private String howToGoOn() {
        if (Files.exists(Environment.beside(file)) && !experiment.arguments().isEmpty()) {
            return howToGoOn(directory.path());
        }
        return "To go on, repeat the command.";
    }

    static String howToGoOn(Path directory) {
        return "To go on: " + Launcher.BENCH.command("resume", directory.toString());
    }

    private Environment environment(List<String> flags) {
        List<String> benchmarks = alternating.stream().map(one -> one.resultKey().name()).distinct().toList();
        return probe.environment(experiment.command(), experiment.arguments(), flags, variables, earlier)
                .withAlternating(benchmarks);
    }

    private void writeEnvironment(List<String> flags) throws IOException {
        directory.store(environment(flags), programs);
    }

    /** Writes the environment, the report, and the file that JMH's {@code -rff} names. */
    private void finish(ResultsFile results) throws IOException {
        if (results.scores().isEmpty()) {
            return;
        }
        if (results.hasGrown()) {
            writeEnvironment(results.sharedJvmOptions());
        }
        report = BenchReport.write(Results.read(file), experiment.criteria(), directory.path());
        files.writeExport();
    }
}
