package gcounter.maelstrom.store;

import gcounter.lab.run.AtomicFile;
import gcounter.maelstrom.results.ResultsJson;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.function.Consumer;

/** The directory of one test, {@code store/<workload>/<time>/}, and the {@code latest} links to it. */
public final class TestDirectory {
    /** The system property that makes a test or a sweep name its directory, so that {@code serve} can follow it. */
    public static final String ANNOUNCES = "maelstrom.announces";
    public static final String ANNOUNCEMENT = "The results go to ";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter FOR_PEOPLE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path directory;

    private TestDirectory(Path directory) {
        this.directory = directory;
    }

    /** Makes a new directory under {@code parent/store}, even for two tests in the same millisecond. */
    public static TestDirectory create(Path parent, String workload, Instant time) throws IOException {
        Path tests = parent.resolve("store").resolve(workload);
        Files.createDirectories(tests);
        for (Instant tried = time; ; tried = tried.plusMillis(1)) {
            try {
                return new TestDirectory(Files.createDirectory(tests.resolve(TIME.format(tried))));
            } catch (FileAlreadyExistsException _) {
                // Another test began in the same millisecond: try the next one.
            }
        }
    }

    public static void announce(Path directory, Consumer<String> console) {
        if (Boolean.getBoolean(ANNOUNCES)) {
            console.accept(ANNOUNCEMENT + directory);
        }
    }

    /** Formats a time in UTC. */
    public static String time(Instant time) {
        return FOR_PEOPLE.format(time);
    }

    /** Formats the time in a test directory's name. Returns other names unchanged. */
    public static String time(String name) {
        try {
            return time(TIME.parse(name, Instant::from));
        } catch (DateTimeParseException _) {
            return name;
        }
    }

    /** Points the {@code latest} links at this directory. */
    public void becomeLatest() throws IOException {
        Path tests = directory.getParent();
        try {
            link(tests.resolve("latest"), directory.getFileName());
        } finally {
            link(tests.resolveSibling("latest"), tests.getFileName().resolve(directory.getFileName()));
        }
    }

    /** Tests that run side by side may both move the link; the last one wins, and neither fails. */
    private static void link(Path link, Path target) throws IOException {
        try {
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, target);
        } catch (DirectoryNotEmptyException e) {
            throw new IOException("'" + link + "' is a directory and not a link: remove it", e);
        } catch (FileAlreadyExistsException | UnsupportedOperationException _) {
            // Another test has just set the link, or the file system has no links.
        }
    }

    public Path directory() {
        return directory;
    }

    /** Returns the path of a node's log, and creates its directory. */
    public Path nodeLog(String node) throws IOException {
        return Files.createDirectories(directory.resolve("node-logs")).resolve(node + ".log");
    }

    /** Writes {@code results.json} atomically, because {@code serve} may be reading it. */
    public void writeResults(Record results) throws IOException {
        AtomicFile.write(directory.resolve("results.json"), ResultsJson.text(results) + "\n");
    }

    /** The directory for flame graphs and flight recordings. */
    public Path profiles() {
        return directory.resolve("profile");
    }

    public Path latencies() {
        return directory.resolve("latency.hlog");
    }

    public Path messages() {
        return directory.resolve("messages.jsonl");
    }

    public Path history() {
        return directory.resolve("history.jsonl");
    }
}
