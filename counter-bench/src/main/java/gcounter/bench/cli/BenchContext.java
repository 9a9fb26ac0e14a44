package gcounter.bench.cli;

import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.BenchmarkRun;
import gcounter.bench.tool.runner.Experiment;
import gcounter.lab.comparison.Finding;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.RatioVerdict;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The repository and the streams that all commands of {@code bench} use. Main thread.
 *
 * @param home        the repository
 * @param out         for results
 * @param err         for progress and errors
 * @param resumed     the directory of the run to resume; null for a new run
 * @param extraBudget the time that a resumed run gets for extra rounds; null to run only the planned rounds
 * @param isSameProgram whether a resumed run goes on although the programs' files have changed
 */
record BenchContext(Path home, PrintStream out, PrintStream err, Path resumed, Duration extraBudget,
        boolean isSameProgram) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);

    BenchContext(Path home, PrintStream out, PrintStream err) {
        this(home, out, err, null, null, false);
    }

    /** Returns what the revisions of a resumed run stand for. */
    Map<String, String> commits() throws IOException {
        return resumed == null ? Map.of() : directory(null).commits();
    }

    /** @param wanted where the user wants the files; null for a directory of the store */
    RunDirectory directory(Path wanted) throws IOException {
        if (resumed != null) {
            return new RunDirectory(resumed.resolve(Results.FILE), true);
        }
        Path path = wanted == null ? newInStore() : Files.createDirectories(wanted);
        return new RunDirectory(path.resolve(Results.FILE), false);
    }

    /** Creates {@code store/bench/<time>}. It becomes {@code latest} at once, even if the run fails. */
    private static Path newInStore() throws IOException {
        Path store = Files.createDirectories(Path.of("store", "bench"));
        LocalDateTime time = LocalDateTime.now(ZoneOffset.UTC);
        while (Files.exists(store.resolve(TIME.format(time)))) {
            time = time.plusSeconds(1);
        }
        Path path = Files.createDirectory(store.resolve(TIME.format(time)));
        Path latest = store.resolve("latest");
        if (Files.isSymbolicLink(latest) || !Files.exists(latest)) { // anything else is the user's
            Files.deleteIfExists(latest);
            Files.createSymbolicLink(latest, path.getFileName());
        }
        return path;
    }

    /** Runs an experiment for a command without {@code --all}, prints its answer, and returns its results. */
    Results measure(RunDirectory directory, Experiment experiment) throws IOException, InterruptedException {
        answer(directory, experiment);
        String listAll = Launcher.BENCH.command("report", directory.path().toString(), "--all");
        err.println("To list every comparison: " + listAll);
        return Results.read(directory.results());
    }

    /** Runs an experiment, and prints the path of its report and then its answer. */
    BenchReport answer(RunDirectory directory, Experiment experiment) throws IOException, InterruptedException {
        BenchReport report = new BenchmarkRun(experiment, home, directory, err).measure(extraBudget, isSameProgram);
        printAnswer(directory.path(), report);
        if (report.findings().counted(RatioVerdict.UNDECIDED).stream().anyMatch(Finding::needsForks)) {
            err.println("To add rounds: "
                    + Launcher.BENCH.command("resume", directory.path().toString(), "--budget", "5m"));
        }
        if (experiment.couldAlternate(withoutVerdict(report))) {
            err.println("On a noisy machine, a new run with --alternate narrows the intervals. It keeps the forks of a"
                    + " round alive at once, so they must not need the same port or file.");
        }
        return report;
    }

    /** Returns a side of each comparison that counts and has no verdict. */
    private static List<Score> withoutVerdict(BenchReport report) {
        return report.findings().all().stream()
                .filter(finding -> finding.counts() && finding.comparison().shownVerdict() == RatioVerdict.UNDECIDED)
                .map(finding -> (Score) finding.pair().anySide()).toList();
    }

    /** Prints the path of a report, its warning, and then its answer. */
    void printAnswer(Path reportDirectory, BenchReport report) {
        out.println("Report: " + reportDirectory.resolve(BenchReport.PAGE));
        report.warning().ifPresent(err::println);
        out.println(report.answer());
        out.flush();
    }
}
