package gcounter.maelstrom.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.Secrets;
import gcounter.lab.run.AtomicFile;
import gcounter.lab.run.Environment;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.ReportLedger;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import gcounter.services.flags.OptionRules;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of a sweep: its grid, and a directory for each test. A test's results are copied to the top of its
 * directory when it has finished, so an interrupted sweep knows where to go on.
 * {@code sweep.environment.json} records the machine, and what each series is.
 *
 * @param directory need not exist yet
 */
public record SweepDirectory(Path directory) {
    /** The files that a sweep derives from its tests. */
    private static final List<String> REPORTS =
            List.of("sweep.json", "sweep.csv", "table.txt", "report.md", "report.html");
    /** What a test leaves in its directory. */
    private static final Set<String> OF_A_TEST = Set.of("store", "results.json", "output.txt", "node.sh");
    /** The largest files of a test: ours, and then those of Jepsen's Maelstrom. */
    private static final List<String> HISTORIES = List.of("history.jsonl", "history.edn", "history.txt", "net-journal");

    /** Returns what the directory has in common with that of benchmarks. */
    public RunDirectory run() {
        return new RunDirectory(directory.resolve("sweep.json"), true);
    }

    /** @throws OptionRules.InvalidOptionException if a report may have been edited */
    public void requireOwnReports() throws IOException {
        new ReportLedger(directory).requireReplaceable(reports(), "");
    }

    private List<Path> reports() {
        return REPORTS.stream().map(directory::resolve).toList();
    }

    void replaceReports(Map<Path, String> texts) throws IOException {
        ReportLedger ledger = new ReportLedger(directory);
        ledger.requireReplaceable(texts.keySet(), "");
        ledger.enter(texts);
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            AtomicFile.write(text.getKey(), text.getValue());
        }
    }

    /**
     * Stores the grid, and creates the directory if it is missing.
     *
     * @param budget the time in which rounds are added; null for none
     */
    public void store(Grid grid, Duration budget) throws IOException {
        Files.createDirectories(directory);
        if (!Files.exists(gridFile())) {
            own().begin();
        }
        AtomicFile.write(gridFile(), text(grid, budget));
    }

    /** Marks the sweep as running, until the result is closed. */
    public Closeable occupy() throws IOException {
        Path process = directory.resolve(RunDirectory.PROCESS);
        AtomicFile.write(process, Long.toString(ProcessHandle.current().pid()));
        Files.deleteIfExists(directory.resolve(RunDirectory.FAILURE));
        return () -> Files.deleteIfExists(process);
    }

    public void fail(String reason) throws IOException {
        AtomicFile.write(directory.resolve(RunDirectory.FAILURE), reason);
    }

    /** Returns whether the directory has a sweep with this grid, apart from the number of rounds. */
    boolean holds(Grid grid) {
        try {
            return identity(Files.readString(gridFile())).equals(identity(text(grid, null)));
        } catch (IOException | JacksonException _) {
            return false;
        }
    }

    /** Leaves out the number of rounds, and masks the password that a grid of 1.14.0 may have. */
    private static JsonNode identity(String text) {
        ObjectNode grid = SweepJson.MAPPER.readValue(text, ObjectNode.class);
        List<String> flags = grid.path("flags").valueStream().map(JsonNode::asString).toList();
        grid.set("flags", SweepJson.MAPPER.valueToTree(Secrets.maskPassword(flags)));
        return grid.without(List.of("repetitions", "budget"));
    }

    /** Returns when the sweep was started or last resumed, in milliseconds. */
    long started() {
        return gridFile().toFile().lastModified();
    }

    private Path gridFile() {
        return directory.resolve("grid.json");
    }

    private static String text(Grid grid, Duration budget) {
        ObjectNode tree = SweepJson.MAPPER.valueToTree(grid.results());
        if (budget != null) {
            tree.put("budget", budget.toSeconds());
        }
        return tree.toPrettyString() + "\n";
    }

    /** Returns the directory in which a test runs, without the results of an earlier attempt. */
    Path begin(Point point) throws IOException {
        Files.deleteIfExists(latest(point));
        return Files.createDirectories(test(point));
    }

    Path test(Point point) {
        return directory.resolve(point.id());
    }

    /** Lists the files of a test as the sweep's own, when the result is closed. */
    Closeable watch(Point point) throws IOException {
        return own().watch(test(point), OF_A_TEST::contains);
    }

    Closeable watchFlameGraphs() throws IOException {
        return own().watch(run().flameGraphs(), name -> name.endsWith(".html"));
    }

    private OwnEntries own() {
        return new OwnEntries(directory);
    }

    /** Returns the link that a test leaves to its results. */
    Path latest(Point point) {
        return test(point).resolve("store").resolve("latest");
    }

    /** Returns the file for the flame graph of a test's series at its rate. */
    Path flameGraph(Point point, Profile profile) {
        return run().flameGraphs().resolve(profile.file(point.id()));
    }

    boolean hasResults(Point point) {
        return Files.exists(StoredResults.file(latest(point)));
    }

    /** Returns the figures of a test that has results, before its {@link #end}. */
    TestFigures pending(Point point) throws ExperimentException {
        return new TestFigures(results(latest(point).resolve("results.json")).results());
    }

    /** Marks a test as finished. It deletes the history of a valid one. */
    TestFigures end(Point point) throws IOException {
        Path test = latest(point).toRealPath();
        AtomicFile.write(finished(point), Files.readString(test.resolve("results.json")));
        TestFigures figures = figures(point);
        if (figures.valid() == Verdict.VALID) {
            delete(HISTORIES.stream().map(test::resolve).toList());
        }
        return figures;
    }

    private Path finished(Point point) {
        return test(point).resolve("results.json");
    }

    /**
     * Deletes what the sweep's records list. The grid goes first, so that nobody resumes a part of it.
     *
     * @throws OptionRules.InvalidOptionException if it has no such list, or if a report may have been edited
     */
    public void clear() throws IOException {
        if (!own().exists()) {
            OptionRules.require(!hasTests(), "'" + directory + "' has no list of the sweep's own files, so they may be "
                    + "yours: remove it yourself, or choose another --name");
            return;
        }
        requireOwnReports();
        Files.deleteIfExists(gridFile());
        own().delete();
        delete(reports());
        delete(List.of(Environment.beside(run().results()), directory.resolve(ReportLedger.FILE)));
    }

    /** Returns whether a new sweep could take something here for its own. */
    private boolean hasTests() {
        File[] tests = directory.toFile().listFiles(file -> new File(file, "results.json").exists());
        return Files.exists(gridFile()) || tests != null && tests.length > 0;
    }

    /** Removes a sweep that was refused before its first test, so that its name is free again. */
    void abandon() throws IOException {
        delete(List.of(gridFile(), directory.resolve(RunDirectory.PROCESS)));
        if (List.of(directory.toFile().list()).equals(List.of(OwnEntries.FILE))) { // otherwise the user has files in it
            delete(List.of(directory));
        }
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files.stream().filter(Files::exists).toList()) {
            MoreFiles.deleteRecursively(file, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /** Returns the figures of a test, or null if it has not finished. */
    TestFigures figures(Point point) throws ExperimentException {
        return Files.exists(finished(point)) ? new TestFigures(results(finished(point)).results()) : null;
    }

    /** Returns why a finished test is not valid, or has no verdict. */
    String reason(Point point) throws ExperimentException {
        return results(finished(point)).reason();
    }

    private static StoredResults results(Path file) throws ExperimentException {
        try {
            return StoredResults.read(file, "'" + file + "'");
        } catch (NotATestException e) {
            throw new ExperimentException(e.getMessage() + ": remove it to go on.");
        }
    }
}
