package gcounter.bench.runner;

import gcounter.bench.experiment.Interruption;
import gcounter.bench.report.BenchReport;
import gcounter.bench.results.Environment;
import gcounter.bench.results.Results;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.results.format.ResultFormatFactory;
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
    private final EnvironmentProbe surroundings;
    /** The time that the run took before it was resumed. */
    private final Duration earlier;

    /** @param home the repository */
    public BenchmarkRun(Experiment experiment, Path home, RunDirectory directory, PrintStream err) throws IOException {
        this.experiment = experiment;
        this.directory = directory;
        this.file = directory.path().resolve(Results.FILE);
        this.err = err;
        this.surroundings = new EnvironmentProbe(home);
        Environment known = directory.isResumed() ? Environment.read(Results.environmentOf(file)) : null;
        this.earlier = Duration.ofSeconds(known == null ? 0 : known.seconds());
    }

    /** @throws IOException if a benchmark fails; earlier results are kept */
    public Results measure() throws IOException, InterruptedException {
        MachineLock lock = new MachineLock();
        try (lock; JmhLog log = new JmhLog(experiment.jmh(), directory);
                Interruption interruption = new Interruption(BenchmarkRun::stopForks, this::sayHowToGoOn)) {
            List<BenchmarkCase> cases = experiment.cases(log.format());
            directory.removeEarlierReport();
            if (!directory.isResumed() || !Files.exists(file)) {
                writeEnvironment(List.of()); // now, so that a killed run can be resumed
            }
            ResultsFile results = new ResultsFile(file, cases, directory.isResumed());
            try {
                run(cases, new Forks(experiment.jmh(), log, results, directory.path(), interruption, err));
            } finally {
                finish(results);
            }
            return Results.read(file);
        }
    }

    private void run(List<BenchmarkCase> cases, Forks forks) throws IOException, InterruptedException {
        forks.profilers().check();
        List<BenchmarkGroup> groups = BenchmarkGroup.of(cases, forks);
        long start = System.nanoTime();
        experiment.rounds(groups.size()).run(groups, () -> earlier.plusNanos(System.nanoTime() - start),
                line -> err.println("bench: " + line));
        forks.profilers().announce(cases, err);
        if (experiment.profile() != null) {
            for (BenchmarkGroup group : groups) {
                forks.profile(group.variants(), experiment.profile());
            }
        }
    }

    private static void stopForks() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
    }

    private void sayHowToGoOn() {
        err.println("bench: interrupted; what was measured is in " + directory.path() + ". "
                + howToGoOn(directory.path()));
    }

    static String howToGoOn(Path directory) {
        return "To go on: counter-bench/bench resume " + directory;
    }

    private void writeEnvironment(List<String> flags) throws IOException {
        surroundings.environment(experiment.command(), experiment.arguments(), flags, earlier)
                .write(Results.environmentOf(file));
    }

    /** Writes the environment, the report, and the file that JMH's {@code -rff} names. */
    private void finish(ResultsFile results) throws IOException {
        if (!results.measured().isEmpty()) {
            writeEnvironment(results.sharedJvmOptions());
        }
        if (results.scores().isEmpty()) {
            return;
        }
        BenchReport.write(Results.read(file), directory.path());
        Options jmh = experiment.jmh();
        if (jmh.getResult().hasValue() || jmh.getResultFormat().hasValue()) {
            ResultFormatType type = jmh.getResultFormat().orElse(Defaults.RESULT_FORMAT);
            String name = jmh.getResult().orElse(Defaults.RESULT_FILE_PREFIX + "."
                    + type.toString().toLowerCase(Locale.ROOT));
            if (type == ResultFormatType.JSON) {
                Files.write(Path.of(name), Files.readAllBytes(file));
            } else {
                ResultFormatFactory.getInstance(type, name).writeOut(results.measured());
            }
        }
    }
}
