package gcounter.maelstrom.store;

import gcounter.maelstrom.console.LiveFile;
import gcounter.services.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.input.ReversedLinesFileReader;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the {@code live.jsonl} in a test's directory, which may be growing. A missing file has no lines. Stateless. */
public final class LiveLog {
    private static final long DEAD_MILLIS = 10_000;
    /** The seconds over which a rate is measured. */
    private static final double WINDOW = 0.5;

    private LiveLog() {}

    /** Whether the test has ended or died. */
    public static boolean isOver(Path directory) {
        return last(directory).has(LiveFile.END) || !isAlive(directory);
    }

    /** Whether the live file, or the directory if there is no file yet, has changed in the last ten seconds. */
    public static boolean isAlive(Path directory) {
        Path file = directory.resolve(LiveFile.NAME);
        try {
            Path grows = Files.exists(file) ? file : directory;
            return System.currentTimeMillis() - Files.getLastModifiedTime(grows).toMillis() < DEAD_MILLIS;
        } catch (IOException _) {
            return false;
        }
    }

    /** Parses a line. Returns a missing node if it is not valid JSON. */
    public static JsonNode parse(String line) {
        try {
            return Json.MAPPER.readTree(line);
        } catch (JacksonException _) {
            return Json.MAPPER.missingNode();
        }
    }

    /** The first line, which has the options, or a missing node. */
    public static JsonNode head(Path directory) {
        try (BufferedReader in = Files.newBufferedReader(directory.resolve(LiveFile.NAME))) {
            return parse(in.lines().findFirst().orElse(""));
        } catch (IOException | UncheckedIOException _) {
            return Json.MAPPER.missingNode();
        }
    }

    /** The last complete line so far, or a missing node. */
    public static JsonNode last(Path directory) {
        try (ReversedLinesFileReader backwards = ReversedLinesFileReader.builder()
                .setPath(directory.resolve(LiveFile.NAME)).setCharset(StandardCharsets.UTF_8).get()) {
            return backwards.readLines(2).stream().map(LiveLog::parse).filter(JsonNode::isObject).findFirst()
                    .orElse(Json.MAPPER.missingNode());
        } catch (IOException _) {
            return Json.MAPPER.missingNode();
        }
    }

    /** The lines with the progress, from the first one that has a measured rate. */
    public static List<JsonNode> samples(Path directory) {
        try (Stream<String> lines = Files.lines(directory.resolve(LiveFile.NAME), StandardCharsets.UTF_8)) {
            return lines.map(LiveLog::parse).filter(line -> line.has("seconds")).dropWhile(LiveLog::isEarly).toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** A line shows the window before its own, and a rate of 0 until the first one has ended. */
    private static boolean isEarly(JsonNode line) {
        double seconds = line.path("seconds").doubleValue(0);
        return seconds < WINDOW || (seconds < 2 * WINDOW && line.path("rate").doubleValue(0) == 0);
    }

    /** The time series of a field while clients sent operations, as two rows: seconds and values. */
    public static double[][] figures(Path directory, String name) {
        List<JsonNode> lines = samples(directory).stream()
                .filter(line -> line.path("phase").asString("-").isEmpty() && line.path(name).isNumber()).toList();
        return new double[][] {column(lines, "/seconds"), column(lines, "/" + name)};
    }

    /** Returns the number at a JSON pointer in each line, or NaN. */
    public static double[] column(List<JsonNode> lines, String pointer) {
        return lines.stream().mapToDouble(line -> line.at(pointer).doubleValue(Double.NaN)).toArray();
    }
}
