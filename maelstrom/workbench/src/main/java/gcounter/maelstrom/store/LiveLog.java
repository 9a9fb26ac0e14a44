package gcounter.maelstrom.store;

import gcounter.maelstrom.console.LiveFile;
import gcounter.services.json.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads a test's {@code live.jsonl}, as a whole or as it grows. One thread. */
public final class LiveLog {
    /** The most bytes that one call reads. */
    private static final int LONGEST = 1 << 24;
    private static final long DEAD_MILLIS = 10_000;

    private final Path file;
    private long position;

    /** @param directory the test's directory */
    public LiveLog(Path directory) {
        file = directory.resolve(LiveFile.NAME);
    }

    /** The complete lines appended since the last call. Empty if there is no file. */
    public List<String> next() throws IOException {
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[Math.clamp(in.length() - position, 0, LONGEST)];
            in.seek(position);
            in.readFully(bytes);
            int whole = bytes.length;
            while (whole > 0 && bytes[whole - 1] != '\n') {
                whole--;
            }
            position += whole;
            return new String(bytes, 0, whole, StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** Whether the test has ended or died, given the lines that were read last. */
    public static boolean isOver(Path directory, List<String> lines) {
        return !lines.isEmpty() && parse(lines.getLast()).has(LiveFile.END) || !isAlive(directory);
    }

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

    /** All lines so far. Empty if the file can't be read. */
    public static List<JsonNode> all(Path directory) {
        try {
            return new LiveLog(directory).next().stream().map(LiveLog::parse).toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    /** The last line so far, or a missing node. */
    public static JsonNode last(Path directory) {
        List<JsonNode> lines = all(directory);
        return lines.isEmpty() ? Json.MAPPER.missingNode() : lines.getLast();
    }

    /** The time series of a field while clients sent operations, as two rows: seconds and values. */
    public static double[][] figures(Path directory, String name) {
        List<JsonNode> lines = all(directory).stream()
                .filter(line -> line.path("phase").asString("-").isEmpty() && line.path(name).isNumber()).toList();
        return new double[][] {lines.stream().mapToDouble(line -> line.path("seconds").doubleValue(0)).toArray(),
            lines.stream().mapToDouble(line -> line.path(name).doubleValue(Double.NaN)).toArray()};
    }

    /** The latest progress line of a running test. */
    public static String progress(Path directory) {
        return last(directory).path("text").asString("starting");
    }
}
