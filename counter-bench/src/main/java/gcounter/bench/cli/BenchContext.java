package gcounter.bench.cli;

import gcounter.bench.experiment.ExperimentResult;
import gcounter.bench.report.ChartData;
import gcounter.bench.report.Overview;
import gcounter.bench.results.Results;
import gcounter.bench.runner.BenchmarkRun;
import gcounter.bench.runner.Experiment;
import gcounter.bench.runner.RunDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/**
 * The repository and the streams that all commands of {@code bench} use. Main thread.
 *
 * @param home    the repository
 * @param out     for results
 * @param err     for progress and errors
 * @param resumed the directory of the run that is to go on; null when a run begins anew
 */
record BenchContext(Path home, PrintStream out, PrintStream err, Path resumed) {
    /** @param wanted where the user wants the files; null for a directory of the store */
    RunDirectory directory(Path wanted) throws IOException {
        return resumed == null ? RunDirectory.fresh(wanted) : new RunDirectory(resumed, true);
    }

    /** Runs an experiment, prints its answer, and returns its results. */
    Results measure(RunDirectory directory, Experiment experiment) throws IOException, InterruptedException {
        answer(directory, experiment);
        return Results.read(directory.path());
    }

    /** Runs an experiment, and prints the path of its report and then its answer. */
    ExperimentResult answer(RunDirectory directory, Experiment experiment) throws IOException, InterruptedException {
        ExperimentResult answers = new BenchmarkRun(experiment, home, directory, err).measure();
        printAnswer(directory.path(), Results.read(directory.path()), answers);
        return answers;
    }

    /** Prints the path of a report, and then its answer. */
    void printAnswer(Path reportDirectory, Results results, ExperimentResult answers) {
        out.println("Report: " + reportDirectory.resolve("report.html"));
        if (answers.all().isEmpty()) {
            new Overview(ChartData.of(results.scores())).sentences().forEach(out::println);
        }
        out.print(answers.text());
        out.flush();
    }
}
