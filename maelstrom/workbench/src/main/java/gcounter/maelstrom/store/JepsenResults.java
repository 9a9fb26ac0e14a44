package gcounter.maelstrom.store;

import gcounter.lab.program.Conditions;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestSettings;
import gcounter.maelstrom.store.edn.EdnReader;
import gcounter.services.flags.FileErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a test of Jepsen's Maelstrom, and gives it the shape of {@code results.json}. The verdict and the counts come
 * from {@code results.edn}, and rate and latencies from {@code history.edn}. Times are nanoseconds. One thread.
 */
public final class JepsenResults {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Maelstrom has no schedule to catch up with, so it falls short of its rate even with idle nodes: by a fifth at
     * 1,000 operations a second. So a test has kept up if it reached this share of the rate, and its clients were free.
     */
    private static final double LEAST_RATE = 0.5;
    /** The share of the time in which all clients of such a test may be waiting. */
    private static final double MOST_WAITING = 0.1;

    private final TestSettings settings;
    private final LatencySummary latencies = new LatencySummary();
    /** When each process began its open operation. */
    private final Map<Long, Long> open = new HashMap<>();
    private long invoked;
    private long invokedWarm;
    private long start;
    private long latest;
    private long allWaiting;

    private JepsenResults(TestSettings settings) {
        this.settings = settings;
    }

    /**
     * @param settings the options of the test, which Maelstrom's results lack
     * @throws NotATestException if a file is missing or damaged
     */
    public static ObjectNode read(Path directory, TestSettings settings, Conditions conditions)
            throws NotATestException {
        Path file = directory.resolve(MaelstromResults.NAME);
        ObjectNode results = StoredResults.parseEdn(file, "'" + file + "'");
        JepsenResults test = new JepsenResults(settings);
        test.readHistory(directory.resolve("history.edn"));
        return test.complete(results, test.rate(), conditions);
    }

    /** Returns the results of a test in which a node crashed. Maelstrom writes none, so there are no figures. */
    public static ObjectNode ofCrash(String reason, TestSettings settings, Conditions conditions) {
        ObjectNode results = JsonNodeFactory.instance.objectNode().put("valid?", false);
        results.set("nodes", results.deepCopy().put("reason", reason));
        return new JepsenResults(settings).complete(results, RateResult.of(settings.rate(), null), conditions);
    }

    private ObjectNode complete(ObjectNode results, RateResult rate, Conditions conditions) {
        results.set("latency", ResultsJson.tree(LatencyResult.of(latencies, null)));
        results.set("rate", ResultsJson.tree(rate));
        results.set("test", ResultsJson.tree(settings).without("seed"));
        conditions.all().forEach(results.putObject("conditions")::put);
        return results;
    }

    private void readHistory(Path file) throws NotATestException {
        int number = 1;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode event = EdnReader.read(line);
                boolean isOfClient = event.path("process").isNumber();
                if (isOfClient && !event.path("final?").booleanValue(false)) {
                    take(event);
                }
                number++;
            }
        } catch (IllegalArgumentException | JacksonException _) {
            throw new NotATestException("'" + file + "' is damaged in its line " + number);
        } catch (IOException e) {
            throw new NotATestException("'" + file + "' can't be read: " + FileErrors.describe(e));
        }
    }

    /** Takes the start or the end of an operation. */
    private void take(JsonNode event) {
        long time = event.path("time").longValue();
        long process = event.path("process").longValue();
        String type = event.path("type").stringValue();
        if (invoked == 0) {
            start = time;
        }
        if (open.size() == settings.concurrency()) {
            allWaiting += time - latest;
        }
        latest = time;

        if (type.equals("invoke")) {
            open.put(process, time);
            invoked++;
            invokedWarm += isAfterWarmUp(time) ? 1 : 0;
            return;
        }
        Long began = open.remove(process);
        if (began == null) {
            throw new IllegalArgumentException("no operation is open");
        }
        if (type.equals("ok") && isAfterWarmUp(began)) {
            latencies.record(event.path("f").asString("").equals("add"), time - began);
        }
    }

    private boolean isAfterWarmUp(long time) {
        return time - start >= settings.warmUp() * NANOS;
    }

    private RateResult rate() {
        double seconds = settings.timeLimit().doubleValue();
        double achieved = invoked / seconds;
        double reached = Math.min(1, achieved / settings.rate());
        double waiting = Math.min(1, allWaiting / NANOS / seconds);
        boolean keptUp = reached >= LEAST_RATE && waiting <= MOST_WAITING;
        Double afterWarmUp = RateResult.afterWarmUp(settings.rate(), invokedWarm, seconds - settings.warmUp());
        double missing = keptUp ? 0 : 1 - reached;
        return new RateResult(settings.rate(), achieved, afterWarmUp, missing, null, waiting, null, null);
    }
}
