package gcounter.maelstrom.report;

import gcounter.lab.program.Secrets;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.JepsenLog;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import gcounter.services.flags.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

/**
 * The results and latencies of a stored test, for {@code compare}. Immutable.
 *
 * @param latencies by operation, in nanoseconds
 */
public record StoredTest(Path directory, StoredResults stored, Map<String, Histogram> latencies) {
    /** @throws NotATestException when the directory is missing or is not a test's */
    public static StoredTest load(Path directory) throws NotATestException {
        Path file = StoredResults.file(directory);
        if (!Files.isDirectory(directory)) {
            throw new NotATestException("There is no directory '" + directory + "'");
        }
        if (!Files.isRegularFile(file)) {
            throw new NotATestException("'" + directory + "' is not the directory of a test: "
                    + "it has no results.json and no results.edn");
        }
        StoredResults results = StoredResults.read(file, "'" + file + "'");
        try {
            return new StoredTest(directory.toRealPath(), results, latencies(directory.resolve("latency.hlog")));
        } catch (IOException e) {
            throw new NotATestException("'" + directory + "' can't be read: " + FileErrors.describe(e));
        }
    }

    /** Reads the histograms. Tests of older versions have none. */
    private static Map<String, Histogram> latencies(Path file) throws IOException, NotATestException {
        Map<String, Histogram> histograms = new LinkedHashMap<>();
        if (Files.exists(file)) {
            try (HistogramLogReader log = new HistogramLogReader(file.toFile())) {
                for (EncodableHistogram next = log.nextIntervalHistogram(); next != null;
                        next = log.nextIntervalHistogram()) {
                    // The histogram of all operations has no tag, except in older files.
                    histograms.put(next.getTag() == null ? "all" : next.getTag(), (Histogram) next);
                }
            } catch (RuntimeException _) {
                // HdrHistogram throws many types of exception for a damaged log.
                throw new NotATestException("'" + file + "' is damaged: no latencies can be read from it");
            }
        }
        return histograms;
    }

    /** Returns its command line with a masked password, if its log has one. */
    Optional<String> command() {
        return JepsenLog.command(directory).map(Secrets::maskPassword);
    }

    TestResults results() {
        return stored.results();
    }

    /** The verdict in a word or two. */
    String verdict() {
        return results().valid().remark();
    }

    /** The latency distribution of an operation. Empty if none was stored. */
    double[][] latencies(String operation) {
        return Latencies.distribution(latencies.getOrDefault(operation, new Histogram(1)));
    }
}
