package gcounter.maelstrom.sweep;

import gcounter.lab.experiment.ExperimentException;
import gcounter.lab.experiment.Fingerprint;
import gcounter.lab.experiment.Stacks;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.ScratchDirectory;
import gcounter.maelstrom.run.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the tests of a sweep, each in a process of its own. Main thread. */
public record SweepTests(Grid grid, SweepDirectory store, TestProcess process) {
    /** Higher exit statuses mean that a test could not run. */
    private static final int LAST_VERDICT = 2;
    private static final String OUTPUT = "output.txt";
    private static final String AFTER_A_CHANGE = "Start a new sweep, or undo the change and add --resume.";

    /**
     * Runs a test, and stores its results.
     *
     * @param programs as they were when the sweep began
     */
    TestFigures measure(Point point, Fingerprint programs) throws IOException, InterruptedException {
        Path directory = store.begin(point);
        int status = run(point, directory);
        programs.requireUnchanged(AFTER_A_CHANGE);
        if (status > LAST_VERDICT || !store.hasResults(point)) {
            throw failure(point, status, directory);
        }
        return store.end(point);
    }

    /**
     * Runs a test for a second, because the first start of a program on a JDK writes its class-data archive. Returns
     * nothing if the test could not run.
     */
    Optional<TestFigures> warmUp(Point point) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            SweepDirectory trial = new SweepDirectory(scratch.path());
            run(point, trial.begin(point), "--time-limit", "1", "--warm-up", "0", "--recovery-time", "0");
            return trial.hasResults(point) ? Optional.of(trial.end(point)) : Optional.empty();
        }
    }

    /** Runs a test under the profiler, and draws one flame graph of all nodes. Returns whether they left any. */
    boolean profile(Point point, Profile profile, Fingerprint programs) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            int status = run(point, scratch.path(), "--profile=" + profile);
            programs.requireUnchanged(AFTER_A_CHANGE);
            if (status > LAST_VERDICT) {
                throw failure(point, status, scratch.path());
            }
            File[] nodes = scratch.path().resolve("store/latest/profile").toFile()
                    .listFiles((directory, name) -> name.endsWith(".html"));
            if (nodes == null || nodes.length == 0) {
                return false;
            }
            Stacks.read(Stream.of(nodes).map(File::toPath).toList())
                    .draw(point.title(), store.flameGraph(point, profile));
            return true;
        }
    }

    private int run(Point point, Path directory, String... more) throws IOException, InterruptedException {
        List<String> flags = Stream.concat(grid.flags().stream(), Stream.of(more)).toList();
        return process.run(point.arguments(flags), directory, directory.resolve(OUTPUT));
    }

    private ExperimentException failure(Point point, int status, Path directory)
            throws IOException, InterruptedException {
        process.awaitClose();
        return new ExperimentException("The test of " + point.title() + " ended with exit status " + status + ": "
                + TestProcess.lastLine(directory.resolve(OUTPUT)));
    }
}
