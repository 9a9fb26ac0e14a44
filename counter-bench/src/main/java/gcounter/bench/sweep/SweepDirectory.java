package gcounter.bench.sweep;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import gcounter.maelstrom.program.Conditions;
import gcounter.maelstrom.report.NotATestException;
import gcounter.maelstrom.report.StoredResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory of a sweep: what it is to try, a directory for each test with what the test has left, and the
 * outcomes of those that have ended, by which a sweep that was interrupted knows where to go on.
 *
 * @param directory need not be there yet
 */
public record SweepDirectory(Path directory) {
    private static final String WARM_UP = "000-warm-up-0";
    /** The directory of a test, as {@link Point#id} names it. */
    private static final Pattern TEST = Pattern.compile("\\d{3,}-.+-\\d+");

    /** Makes the directory, or finds the one of a sweep of this very grid; answers whether it is one or the other. */
    public boolean open(Grid grid) throws IOException {
        Path file = directory.resolve("grid.json");
        String wanted = Json.MAPPER.valueToTree(grid.results()).toPrettyString() + "\n";
        if (Files.exists(file)) {
            return Files.readString(file).equals(wanted);
        }
        Files.createDirectories(directory);
        Files.writeString(file, wanted);
        return true;
    }

    /** A directory for a test to run in, without results of an earlier attempt. */
    Path begin(Point point) throws IOException {
        Files.deleteIfExists(latest(point));
        return Files.createDirectories(directory.resolve(point.id()));
    }

    /** A directory for a test that nobody will look at. */
    Path beginWarmUp() throws IOException {
        return Files.createDirectories(directory.resolve(WARM_UP));
    }

    void endWarmUp() throws IOException {
        MoreFiles.deleteRecursively(directory.resolve(WARM_UP), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    /** Where a test leaves a link to what it has found. */
    private Path latest(Point point) {
        return directory.resolve(point.id()).resolve("store").resolve("latest");
    }

    /** Whether a test has come to results. */
    boolean hasResults(Point point) {
        return Files.exists(latest(point).resolve("results.json"));
    }

    /** Keeps what came of a test that has just ended, and not what would take much room. */
    Outcome end(Point point) throws IOException, Sweep.Stopped {
        Path test = latest(point).toRealPath();
        Files.deleteIfExists(test.resolve("history.jsonl"));
        // Copied aside and moved: it is there as a whole, or not at all.
        Path half = directory.resolve(point.id()).resolve("results.json.tmp");
        Files.copy(test.resolve("results.json"), half, StandardCopyOption.REPLACE_EXISTING);
        Files.move(half, finished(point), StandardCopyOption.ATOMIC_MOVE);
        return outcome(point);
    }

    private Path finished(Point point) {
        return directory.resolve(point.id()).resolve("results.json");
    }

    /** Deletes all tests, so that a sweep starts afresh. */
    public void clear() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        Files.deleteIfExists(directory.resolve("grid.json"));
        try (Stream<Path> files = Files.list(directory)) {
            for (Path test : files.filter(file -> TEST.matcher(file.getFileName().toString()).matches()).toList()) {
                MoreFiles.deleteRecursively(test, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        }
    }

    /** What came of the tests that have ended. */
    Map<Point, Outcome> outcomes(Grid grid) throws Sweep.Stopped {
        Map<Point, Outcome> outcomes = new LinkedHashMap<>();
        for (Point point : grid.points()) {
            Outcome outcome = outcome(point);
            if (outcome != null) {
                outcomes.put(point, outcome);
            }
        }
        return outcomes;
    }

    /** What came of a test; null when it has not ended. */
    Outcome outcome(Point point) throws Sweep.Stopped {
        return Files.exists(finished(point)) ? Outcome.of(results(point)) : null;
    }

    /** What a test that has ended was measured with; empty when it did not record that. */
    Conditions conditions(Point point) throws Sweep.Stopped {
        return new Conditions(results(point).conditions());
    }

    private StoredResults results(Point point) throws Sweep.Stopped {
        Path file = finished(point);
        try {
            return StoredResults.read(file, "'" + file + "'");
        } catch (NotATestException e) {
            throw new Sweep.Stopped(e.getMessage() + ": remove it to go on.");
        }
    }
}
