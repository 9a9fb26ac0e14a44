package gcounter.maelstrom.sweep;

import gcounter.lab.experiment.Stacks;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.ScratchDirectory;
import gcounter.lab.program.Conditions;
import gcounter.lab.run.AtomicFile;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.Fingerprint;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.run.JepsenProcess;
import gcounter.maelstrom.run.TestOptions;
import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.JepsenResults;
import gcounter.maelstrom.store.NotATestException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs the tests of a sweep, each in a process of its own: a workbench, or Jepsen's Maelstrom. Main thread. */
public final class SweepTests {
    /** Higher exit statuses mean that a test could not run. */
    private static final int LAST_VERDICT = 2;
    private static final String OUTPUT = "output.txt";
    private static final String AFTER_A_CHANGE = "Start a new sweep, or undo the change and add --resume. If the "
            + "change does not matter, or if the node itself writes that file, add --resume --same-program.";

    private final Grid grid;
    private final SweepDirectory store;
    private final TestProcess workbench;
    private final JepsenProcess jepsen = new JepsenProcess();
    private final Function<List<String>, TestOptions> parser;
    private final Map<Series, TestFigures> trials = new HashMap<>();

    /** @param parser parses the command line of a test */
    public SweepTests(Grid grid, SweepDirectory store, TestProcess workbench,
                      Function<List<String>, TestOptions> parser) {
        this.grid = grid;
        this.store = store;
        this.workbench = workbench;
        this.parser = parser;
    }

    Grid grid() {
        return grid;
    }

    SweepDirectory store() {
        return store;
    }

    /**
     * Runs a test, and stores its results.
     *
     * @param programs as they were when the sweep began
     * @param interpreter the one that the node must run on; empty for any
     */
    TestFigures measure(Point point, Fingerprint programs, String interpreter)
            throws IOException, InterruptedException {
        Path directory = store.begin(point);
        int status = grid.isUnderJepsen() ? runUnderJepsen(point, directory) : run(point, directory);
        programs.requireUnchanged(AFTER_A_CHANGE);
        if (status > LAST_VERDICT || !store.hasResults(point)) {
            throw failure(point, status, directory, "\nThe test's files are in " + directory);
        }
        String used = store.pending(point).condition(Conditions.INTERPRETER);
        if (!interpreter.isEmpty() && !used.isEmpty() && !used.equals(interpreter)) {
            throw new ExperimentException(point.label() + " now runs on " + used + ", and its stored tests ran on "
                    + interpreter + ". Start a new sweep, or go back to that interpreter and add --resume. If it does "
                    + "not matter, add --resume --same-program.");
        }
        return store.end(point);
    }

    /**
     * Runs a test for a second, because the first start of a program on a JDK writes its class-data archive. That is
     * always a test of the workbench, which also sees what a node ignores. Returns nothing if the test could not run.
     */
    Optional<TestFigures> warmUp(Point point) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            SweepDirectory trial = new SweepDirectory(scratch.path());
            run(point, trial.begin(point), "--time-limit", "1", "--warm-up", "0", "--recovery-time", "0");
            if (trial.hasResults(point)) {
                trials.put(point.series(), trial.end(point));
            }
            return Optional.ofNullable(trials.get(point.series()));
        }
    }

    /** Runs a test under the profiler, and draws one flame graph of all nodes. Returns whether they left any. */
    boolean profile(Point point, Profile profile, Fingerprint programs) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            int status = run(point, scratch.path(), "--profile=" + profile);
            programs.requireUnchanged(AFTER_A_CHANGE);
            if (status > LAST_VERDICT) {
                throw failure(point, status, scratch.path(), "");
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
        return workbench.run(point.arguments(flags), directory, directory.resolve(OUTPUT));
    }

    /**
     * Runs a test, and adds a {@code results.json} to Maelstrom's files if it has come to a verdict. As in the
     * workbench, a test in which a node crashed is not valid.
     */
    private int runUnderJepsen(Point point, Path directory) throws IOException, InterruptedException {
        TestOptions options = parser.apply(point.arguments(grid.flags()));
        int status = jepsen.run(grid.maelstrom(), options, directory, OUTPUT);
        if (status <= LAST_VERDICT && store.hasResults(point)) {
            try {
                addResults(point, JepsenResults.read(store.latest(point), options.results(), conditions(point)));
                return status;
            } catch (NotATestException e) {
                throw new ExperimentException(e.getMessage() + ". Is --maelstrom the launcher of Jepsen's Maelstrom?");
            }
        }
        Optional<String> crash = JepsenProcess.crash(directory.resolve(OUTPUT));
        if (crash.isEmpty()) {
            return status;
        }
        workbench.awaitClose(); // Ctrl-C may have ended the node
        addResults(point, JepsenResults.ofCrash(crash.get(), options.results(), conditions(point)));
        return Verdict.INVALID.exitStatus();
    }

    private void addResults(Point point, JsonNode results) throws IOException {
        AtomicFile.write(store.latest(point).resolve("results.json"), results.toPrettyString() + "\n");
    }

    /** Adds the conditions that only a test of the workbench can observe. */
    private Conditions conditions(Point point) throws IOException, InterruptedException {
        Conditions conditions = grid.conditions(point.series());
        if (!trials.containsKey(point.series())) {
            warmUp(point);
        }
        TestFigures trial = trials.get(point.series());
        return trial == null ? conditions : conditions.with(Conditions.JAVA, trial.condition(Conditions.JAVA))
                .with(Conditions.INTERPRETER, trial.condition(Conditions.INTERPRETER))
                .with(Conditions.IGNORED, trial.condition(Conditions.IGNORED));
    }

    /** @param place follows the reason */
    private ExperimentException failure(Point point, int status, Path directory, String place)
            throws IOException, InterruptedException {
        workbench.awaitClose();
        Path output = directory.resolve(OUTPUT);
        String reason = grid.isUnderJepsen() ? JepsenProcess.failure(output) : TestProcess.lastLine(output);
        return new ExperimentException("The test of " + point.title() + " ended with exit status " + status + ": "
                + reason + LastWords.of(reason, directory) + place);
    }

    /** Returns one line on why a finished test is not valid or has no verdict, with its directory. */
    String explain(Point point) throws IOException {
        String reason = store.reason(point);
        Path directory = store.test(point);
        boolean hasCrashed = store.figures(point).hasCrashed();
        return reason + (hasCrashed ? LastWords.of(reason, directory) : "") + " See " + directory;
    }

    /** Ends the running test, and prevents further tests. For any thread. */
    public void close() {
        workbench.close();
        jepsen.close();
    }
}
