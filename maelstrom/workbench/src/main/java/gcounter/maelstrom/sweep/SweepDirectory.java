package gcounter.maelstrom.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import gcounter.lab.experiment.ExperimentException;
import gcounter.lab.run.AtomicFile;
import gcounter.lab.run.Environment;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a sweep: its grid, and a directory for each test. A test's results are copied to the top of its
 * directory when it has finished, so an interrupted sweep knows where to go on.
 * {@code sweep.environment.json} records the machine, and what each series is. On another machine, all tests run again.
 *
 * @param directory need not exist yet
 */
public record SweepDirectory(Path directory) {
    /** The directories of tests, as {@link Point#id} names them. */
    private static final Pattern TEST = Pattern.compile("\\d{3,}-.+-\\d+");
    /** A baseline warns within so many bytes of its log. */
    private static final int LOG_START = 1 << 13;

    /** Returns what the directory has in common with that of benchmarks. A sweep always goes on where it stopped. */
    public RunDirectory run() {
        return new RunDirectory(directory.resolve("sweep.json"), true);
    }

    /** Creates the directory for a grid. Returns false if it holds a sweep with another grid. */
    public boolean open(Grid grid) throws IOException {
        if (!Files.exists(gridFile())) {
            Files.createDirectories(directory);
            Files.writeString(gridFile(), text(grid));
        }
        return holds(grid);
    }

    public boolean holds(Grid grid) throws IOException {
        return Files.exists(gridFile()) && Files.readString(gridFile()).equals(text(grid));
    }

    private Path gridFile() {
        return directory.resolve("grid.json");
    }

    private static String text(Grid grid) {
        return SweepJson.MAPPER.valueToTree(grid.results()).toPrettyString() + "\n";
    }

    /** Returns the directory in which a test runs, without the results of an earlier attempt. */
    Path begin(Point point) throws IOException {
        Files.deleteIfExists(latest(point));
        return Files.createDirectories(directory.resolve(point.id()));
    }

    /** Returns the link that a test leaves to its results. */
    private Path latest(Point point) {
        return directory.resolve(point.id()).resolve("store").resolve("latest");
    }

    boolean hasResults(Point point) {
        return Files.exists(latest(point).resolve("results.json"));
    }

    /** Marks a test as finished, and deletes its history, which is large. */
    TestFigures end(Point point) throws IOException {
        Path test = latest(point).toRealPath();
        Files.deleteIfExists(test.resolve("history.jsonl"));
        AtomicFile.write(finished(point), Files.readString(test.resolve("results.json")));
        return figures(point);
    }

    private Path finished(Point point) {
        return directory.resolve(point.id()).resolve("results.json");
    }

    /** Deletes all tests, so that a sweep starts afresh. */
    public void clear() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        Files.deleteIfExists(gridFile());
        forgetAll();
        for (Path test : tests()) {
            MoreFiles.deleteRecursively(test, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private List<Path> tests() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> TEST.matcher(file.getFileName().toString()).matches())
                    .filter(Files::isDirectory).toList();
        }
    }

    /** Marks all tests as not finished. The record goes last, so that an interruption leaves no test without it. */
    void forgetAll() throws IOException {
        for (Path test : tests()) {
            Files.deleteIfExists(test.resolve("results.json"));
        }
        run().deleteFlameGraphs();
        Files.deleteIfExists(Environment.beside(run().results()));
    }

    /** Marks a test as not finished, so that it runs again. */
    void forget(Point point) throws IOException {
        Files.deleteIfExists(finished(point));
    }

    /** Returns the line in which a baseline has named the options that it ignored in a test. */
    Optional<String> ignoredOptions(Point point) {
        try (InputStream log = Files.newInputStream(latest(point).resolve("node-logs/n0.log"))) {
            return new String(log.readNBytes(LOG_START), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.contains("-node: ignores the options ")).findFirst();
        } catch (IOException e) {
            return Optional.empty(); // a sweep goes on without its logs
        }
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
