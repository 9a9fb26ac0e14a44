package gcounter.bench.jmh.runner;

import gcounter.bench.jmh.report.BenchReport;
import gcounter.bench.jmh.results.Results;
import gcounter.lab.experiment.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The directory with the files of a run. Immutable.
 *
 * @param isResumed whether the run goes on with the results in it
 */
public record RunDirectory(Path path, boolean isResumed) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);

    /**
     * Creates the directory for a new run.
     *
     * @param wanted null for {@code store/bench/<time>}, which becomes {@code latest} at once, even if the run fails
     */
    public static RunDirectory fresh(Path wanted) throws IOException {
        if (wanted != null) {
            return new RunDirectory(Files.createDirectories(wanted), false);
        }
        Path path = Path.of("store", "bench", TIME.format(LocalDateTime.now(ZoneOffset.UTC)));
        Files.createDirectories(path);
        Path latest = path.resolveSibling("latest");
        Files.deleteIfExists(latest);
        Files.createSymbolicLink(latest, path.getFileName());
        return new RunDirectory(path, false);
    }

    /**
     * Makes room for the first result of a new run. The results of an earlier run are renamed, because the new one may
     * still fail. Its report and flame graphs are deleted, because they could be mistaken for those of the new one.
     */
    void retireEarlierRun() throws IOException {
        Path results = path.resolve(Results.FILE);
        if (Files.exists(results)) {
            Path previous = path.resolve("previous.json");
            Files.move(results, previous, StandardCopyOption.REPLACE_EXISTING);
            Files.deleteIfExists(Results.environmentOf(previous));
            if (Files.exists(Results.environmentOf(results))) {
                Files.move(Results.environmentOf(results), Results.environmentOf(previous));
            }
        }
        for (String file : BenchReport.FILES) {
            Files.deleteIfExists(path.resolve(file));
        }
        Path parent = path.resolve(Explanation.DIRECTORY);
        if (Files.isDirectory(parent)) {
            try (var graphs = Files.newDirectoryStream(parent, "*-{cpu,alloc,lock}.html")) {
                for (Path graph : graphs) {
                    Files.delete(graph);
                }
            }
        }
    }
}
