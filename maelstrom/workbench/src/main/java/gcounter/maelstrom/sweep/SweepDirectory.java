package gcounter.maelstrom.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import gcounter.lab.experiment.ExperimentException;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.Secrets;
import gcounter.lab.run.AtomicFile;
import gcounter.lab.run.ReportLedger;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
    /** The directories of tests, as {@link Point#id} names them. */
    private static final Pattern TEST = Pattern.compile("\\d{3,}-.+-\\d+");
    /** The files that a sweep derives from its tests. */
    private static final Set<String> REPORTS = Set.of("sweep.json", "sweep.csv", "table.txt", "report.md",
            "report.html");
    /** The other files of a sweep, apart from its grid. */
    private static final Set<String> RESULTS = Set.of(RunDirectory.FLAME_GRAPHS, "sweep.environment.json",
            ReportLedger.FILE);
    /** The largest files of a test: ours, and then those of Jepsen's Maelstrom. */
    private static final List<String> HISTORIES = List.of("history.jsonl", "history.edn", "history.txt", "net-journal");

    /** Returns what the directory has in common with that of benchmarks. */
    public RunDirectory run() {
        return new RunDirectory(directory.resolve("sweep.json"), true);
    }

    /** @param console takes a line if edited reports were copied */
    void replaceReports(Map<Path, String> texts, Consumer<String> console) throws IOException {
        ReportLedger ledger = new ReportLedger(directory);
        ledger.copyEdited(texts.keySet(), console);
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
        AtomicFile.write(gridFile(), text(grid, budget));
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
        return Files.createDirectories(directory.resolve(point.id()));
    }

    /** Returns the link that a test leaves to its results. */
    Path latest(Point point) {
        return directory.resolve(point.id()).resolve("store").resolve("latest");
    }

    /** Returns the file for the flame graph of a test's series at its rate. */
    Path flameGraph(Point point, Profile profile) {
        return run().flameGraphs().resolve(profile.file(point.id()));
    }

    boolean hasResults(Point point) {
        return Files.exists(StoredResults.file(latest(point)));
    }

    /** Marks a test as finished, and deletes its history. */
    TestFigures end(Point point) throws IOException {
        Path test = latest(point).toRealPath();
        for (Path history : HISTORIES.stream().map(test::resolve).filter(Files::exists).toList()) {
            MoreFiles.deleteRecursively(history, RecursiveDeleteOption.ALLOW_INSECURE);
        }
        AtomicFile.write(finished(point), Files.readString(test.resolve("results.json")));
        return figures(point);
    }

    private Path finished(Point point) {
        return directory.resolve(point.id()).resolve("results.json");
    }

    /**
     * Deletes all that a sweep has measured. The grid goes first, so that nobody resumes a part of it.
     *
     * @param console takes a line if edited reports were copied
     * @throws OptionRules.InvalidOptionException if there is no grid, so that the files may be the user's
     */
    public void clear(Consumer<String> console) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        boolean isSweep = Files.exists(gridFile());
        if (isSweep) {
            List<Path> reports = REPORTS.stream().map(directory::resolve).toList();
            new ReportLedger(directory).copyEdited(reports, console);
            Files.delete(gridFile());
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(SweepDirectory::isResult).toList()) {
                OptionRules.require(isSweep, "'" + directory + "' has no grid.json, so '" + file.getFileName()
                        + "' may be yours: remove it, or choose another --name");
                MoreFiles.deleteRecursively(file, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        }
    }

    /** Removes a sweep that was refused before its first test, so that its name is free again. */
    void abandon() throws IOException {
        Files.deleteIfExists(gridFile());
        boolean _ = directory.toFile().delete(); // stays if the user has files in it
    }

    private static boolean isResult(Path file) {
        String name = file.getFileName().toString();
        return REPORTS.contains(name) || RESULTS.contains(name)
                || Files.isDirectory(file) && TEST.matcher(name).matches();
    }

    /** Returns the figures of a test, or null if it has not finished. */
    TestFigures figures(Point point) throws ExperimentException {
        return Files.exists(finished(point)) ? new TestFigures(results(point)) : null;
    }

    private TestResults results(Point point) throws ExperimentException {
        Path file = finished(point);
        try {
            return StoredResults.read(file, "'" + file + "'").results();
        } catch (NotATestException e) {
            throw new ExperimentException(e.getMessage() + ": remove it to go on.");
        }
    }
}
