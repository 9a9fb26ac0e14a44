package gcounter.bench.tool.runner;

import com.google.common.base.Stopwatch;
import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.JmhTables;
import gcounter.bench.tool.results.Results;
import gcounter.lab.experiment.ExperimentException;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.experiment.RunProgress;
import gcounter.lab.run.Environment;
import gcounter.lab.run.EnvironmentProbe;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.run.RunDirectory;
import gcounter.services.flags.FileErrors;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;

/**
 * Runs an experiment with JMH: the rounds, then the profiles, then the report. It also writes the report after an
 * interruption or a failure. Main thread.
 */
public final class BenchmarkRun {
    private final Experiment experiment;
    private final RunDirectory directory;
    private final Path file;
    private final PrintStream err;
    private final EnvironmentProbe probe;
    private final InheritedVariables variables;
    /** The record of the rounds before the run was resumed; null if there are none. */
    private final Environment stored;
    /** The time that the run took before it was resumed. */
    private final Duration earlier;
    private final Stopwatch measuring = Stopwatch.createUnstarted();
    private List<Trial> alternating = List.of();
    private BenchReport report;

    /** @param home the repository */
    public BenchmarkRun(Experiment experiment, Path home, RunDirectory directory, PrintStream err) {
        this.experiment = experiment;
        this.directory = directory;
        this.file = directory.results();
        this.err = err;
        this.probe = WorkingTree.probe(home, experiment.variants());
        boolean startsNodes = experiment.trials().stream().anyMatch(Trial::isWholeNode);
        this.variables = startsNodes ? InheritedVariables.ofNodes() : InheritedVariables.of(System.getenv(), "");
        this.stored = Files.exists(file) ? directory.earlier().orElse(null) : null;
        this.earlier = directory.elapsed();
    }

    /**
     * @param extraBudget the time for more rounds, beyond those that the experiment has planned; null for none
     * @throws IOException if a benchmark fails; earlier results are kept
     */
    public BenchReport measure(Duration extraBudget) throws IOException, InterruptedException {
        List<String> skipped = new ArrayList<>();
        Platform platform = Platform.current();
        List<Trial> trials = trials(platform, line -> skipped.add("bench: " + line));
        skipped.forEach(err::println);
        alternating = experiment.alternation().select(trials, experiment.criteria(), experiment.jmh(),
                line -> err.println("bench: " + line));
        Environment now = environment(List.of());
        requireSameProgram(now);
        now.mixedVariables().forEach(line -> err.println("bench: " + line));
        ResultsFile results = new ResultsFile(file, trials, experiment.criteria(), directory.isResumed(),
                platform.confinesNodes(), this::beforeFirstResult);
        MachineLock lock = new MachineLock();
        try (lock; JmhLog log = new JmhLog(experiment.jmh(), directory);
                Interruption interruption = new Interruption(BenchmarkRun::stopForks, () -> sayHowToGoOn(results))) {
            if (!Files.exists(file)) {
                writeEnvironment(List.of()); // now, so that a killed run can be resumed
            }
            try {
                Rounds rounds = extraBudget == null ? experiment.rounds(trials)
                        : experiment.roundsUntil(earlier.plus(extraBudget));
                RunProgress progress = rounds.progress(trials.size(), this::elapsed);
                Forks forks = new Forks(experiment.jmh(), alternating, log, results, directory.path(), interruption,
                        progress, err);
                run(trials, rounds, forks);
            } finally {
                finish(results);
            }
        } catch (ExperimentException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("the run can't be stored in " + directory.path() + ": " + FileErrors.describe(e)
                    + ". Check the free space and the permissions there. " + howToGoOn(results), e);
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

    private void requireSameProgram(Environment now) throws ExperimentException {
        List<String> changes = directory.changes(now);
        if (Files.exists(file) && !changes.isEmpty()) {
            throw new ExperimentException("the run in " + directory.path() + " can't go on, because its rounds measured"
                    + " something else. " + String.join(" ", changes)
                    + " Go back to that state, or start a new run in another directory.");
        }
    }

    /** A resumed run records its variables now, because a kill would keep its rounds and lose its last record. */
    private void beforeFirstResult() throws IOException {
        if (!directory.isResumed() || !Files.exists(file)) {
            replaceEarlierRun();
        } else if (stored != null) {
            writeEnvironment(stored.flags());
        }
    }

    /**
     * Makes room for the first result of a new run. The results of an earlier run are renamed, because the new one may
     * still fail. Its report is deleted, because it could be mistaken for that of the new one.
     */
    private void replaceEarlierRun() throws IOException {
        if (Files.exists(file)) {
            Path previous = file.resolveSibling("previous.json");
            Files.move(file, previous, StandardCopyOption.REPLACE_EXISTING);
            Files.deleteIfExists(Environment.beside(previous));
            if (Files.exists(Environment.beside(file))) {
                Files.move(Environment.beside(file), Environment.beside(previous));
            }
        }
        for (String name : BenchReport.FILES) {
            Files.deleteIfExists(file.resolveSibling(name));
        }
        directory.deleteFlameGraphs();
        writeEnvironment(List.of());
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

    private void sayHowToGoOn(ResultsFile results) {
        err.println("bench: interrupted; what was measured is in " + directory.path() + ". " + howToGoOn(results));
    }

    /** Before its first result, the directory may still describe an earlier run, or none. */
    private String howToGoOn(ResultsFile results) {
        boolean holdsThisRun = !results.scores().isEmpty() || !Files.exists(file);
        if (holdsThisRun && Files.exists(Environment.beside(file)) && !experiment.arguments().isEmpty()) {
            return howToGoOn(directory.path());
        }
        return "To go on, repeat the command.";
    }

    static String howToGoOn(Path directory) {
        return "To go on: " + Launcher.BENCH.command("resume", directory.toString());
    }

    private Environment environment(List<String> flags) {
        List<String> benchmarks = alternating.stream().map(one -> one.resultKey().name()).distinct().toList();
        Environment now = probe.environment(experiment.command(), experiment.arguments(), flags, variables, earlier)
                .withAlternating(benchmarks);
        return stored == null ? now : now.after(stored);
    }

    private void writeEnvironment(List<String> flags) throws IOException {
        directory.store(environment(flags));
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
        Options jmh = experiment.jmh();
        if (jmh.getResult().hasValue() || jmh.getResultFormat().hasValue()) {
            ResultFormatType type = jmh.getResultFormat().orElse(Defaults.RESULT_FORMAT);
            String name = jmh.getResult().orElse(Defaults.RESULT_FILE_PREFIX + "."
                    + type.toString().toLowerCase(Locale.ROOT));
            Files.createDirectories(Path.of(name).toAbsolutePath().getParent());
            if (type == ResultFormatType.JSON) {
                Files.write(Path.of(name), Files.readAllBytes(file));
            } else {
                JmhTables.write(file, type, Path.of(name));
            }
        }
    }
}
