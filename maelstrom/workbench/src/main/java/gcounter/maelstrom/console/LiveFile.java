package gcounter.maelstrom.console;

import gcounter.services.json.Json;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Writes {@code live.jsonl}, from which other processes follow a running test. The first line has the options, a line
 * every half second has the progress, and the last line marks the end. If the file stops growing without that line, its
 * writer has died. The progress thread writes all lines but the first and the last.
 */
public final class LiveFile implements AutoCloseable {
    /** The file's name in the directory of a test. */
    public static final String NAME = "live.jsonl";

    /** The field that marks the last line. Its value says why there are no results, or is empty. */
    public static final String END = "end";

    private final Writer out;
    private volatile String reason = "";

    /**
     * @param directory the test's directory
     * @param command   its command line
     * @param options   its options, as in the results
     */
    public LiveFile(Path directory, String command, JsonNode options) throws IOException {
        out = Files.newBufferedWriter(directory.resolve(NAME));
        write(new Head(command, options));
    }

    private record Head(String command, JsonNode test) {
    }

    void show(ProgressSnapshot snapshot) {
        ProgressSnapshot.Pace pace = snapshot.pace();
        write(new Line(thousandths(snapshot.seconds()), snapshot.total(), snapshot.phase(), snapshot.ok(),
                snapshot.fail(), snapshot.info(), Math.round(pace.rate()), thousandths(pace.p50()),
                thousandths(pace.p99()), pace.lags(), snapshot.faults(), snapshot.line().strip()));
    }

    private record Line(Double seconds, double total, String phase, long ok, long fail, long info, long rate,
                        Double p50, Double p99, List<Long> lags, String faults, String text) {
    }

    private static Double thousandths(double value) {
        return Double.isNaN(value) ? null : Math.round(value * 1000) / 1000.0;
    }

    /** A disk that is full must not end the test: the file just ends early. */
    private void write(Object line) {
        try {
            out.write(Json.MAPPER.writeValueAsString(line) + "\n");
            out.flush();
        } catch (IOException _) {
            // Ignored: if the disk is full, writing the results fails too and reports it.
        }
    }

    /** Records why there will be no results. For any thread, before {@link #close}. */
    public void failed(String sentence) {
        reason = sentence;
    }

    @Override
    public void close() {
        write(Map.of(END, reason));
        try {
            out.close();
        } catch (IOException _) {
            // Ignored for the same reason as in write().
        }
    }
}
