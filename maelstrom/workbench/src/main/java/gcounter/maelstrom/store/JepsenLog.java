package gcounter.maelstrom.store;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes {@code jepsen.log} in Maelstrom's format: the command line, operations, faults, results, and the verdict in
 * the last line. It is written once, after the test.
 */
public final class JepsenLog {
    /** The file's name in the directory of a test. */
    public static final String NAME = "jepsen.log";

    private static final String COMMAND_FOLLOWS = "Command line:";
    /** A longer history is left out: its lines would take more time and room than they are worth. */
    private static final int MOST_OPERATIONS = 100_000;
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS'{GMT}'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final PrintWriter out;
    private final Instant start;
    /** The time of the last event and its cached text, because many events share a millisecond. */
    private long nanos;
    private String time = "";

    private JepsenLog(PrintWriter out, Instant start) {
        this.out = out;
        this.start = start;
    }

    /**
     * Writes the whole log.
     *
     * @param start   when the test began
     * @param command the command line
     * @param reason  the reason for the verdict
     */
    public static void write(Path directory, Instant start, String command, History history, TestResults results,
                             String reason) throws IOException {
        Verdict valid = results.valid();
        write(directory, start, command, log -> {
            log.operations(history, results.faults());
            log.line(log.nanos, "test runner", "core", MaelstromResults.text(results));
            log.out.println("\n" + (valid.sentence(reason) + "\n" + valid.inMaelstrom()).strip());
        });
    }

    /** Writes the log of a test that could not run, with the reason. */
    public static void writeFailure(Path directory, String command, String reason) throws IOException {
        write(directory, Instant.now(), command,
                log -> log.line(0, "test runner", "core", "Test crashed!\n" + reason));
    }

    private static void write(Path directory, Instant start, String command, Consumer<JepsenLog> rest)
            throws IOException {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(directory.resolve(NAME)))) {
            JepsenLog log = new JepsenLog(out, start);
            log.line(0, "test runner", "core", COMMAND_FOLLOWS + "\n" + command);
            rest.accept(log);
            if (out.checkError()) {
                throw new IOException("jepsen.log could not be written to its end");
            }
        }
    }

    /** Reads a test's command line, also from a log of Jepsen's Maelstrom. Empty if there is none. */
    public static Optional<String> command(Path directory) {
        try (BufferedReader log = new BufferedReader(
                new InputStreamReader(Files.newInputStream(directory.resolve(NAME)), StandardCharsets.UTF_8))) {
            return log.lines().dropWhile(line -> !line.endsWith(COMMAND_FOLLOWS)).skip(1).findFirst();
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    /** Writes one event, {@code at} nanoseconds after the start. */
    private void line(long at, String thread, String logger, String text) {
        if (time.isEmpty() || TimeUnit.NANOSECONDS.toMillis(nanos) != TimeUnit.NANOSECONDS.toMillis(at)) {
            time = TIME.format(start.plusNanos(at));
        }
        nanos = at;
        out.println(time + "\tINFO\t[jepsen " + thread + "] jepsen." + logger + ": " + text);
    }

    private record FaultEvent(long time, String text) {
        /** The start of a fault, and its end if it was healed. */
        static Stream<FaultEvent> of(FaultResult fault) {
            FaultEvent start = at(fault.begin(), "start-" + fault.fault());
            return fault.end() == null ? Stream.of(start) : Stream.of(start, at(fault.end(), "stop-" + fault.fault()));
        }

        private static FaultEvent at(double seconds, String name) {
            return new FaultEvent((long) (seconds * NANOS), ":nemesis\t:info\t:" + name + "\tnil");
        }
    }

    /** Writes operations and faults in the order of time. */
    private void operations(History history, List<FaultResult> allFaults) {
        if (history.size() > MOST_OPERATIONS) {
            line(0, "test runner", "core", "The " + history.size() + " operations are not listed here.");
            return;
        }
        Deque<FaultEvent> faults = new ArrayDeque<>(allFaults.stream().flatMap(FaultEvent::of)
                .sorted(Comparator.comparingLong(FaultEvent::time)).toList());
        history.replay(new History.Visitor() {
            @Override
            public void begun(int row) {
                boolean add = history.operation(row) == Operation.ADD;
                operation(history.invoked(row), row, "invoke", add ? Long.toString(history.value(row)) : "nil");
            }

            @Override
            public void ended(int row) {
                Outcome outcome = history.outcome(row);
                boolean known = history.operation(row) == Operation.ADD || outcome == Outcome.OK;
                operation(history.completed(row), row, outcome.label(),
                        (known ? Long.toString(history.value(row)) : "nil")
                        + (outcome == Outcome.OK ? "" : "\t:" + History.errorName(history.code(row))));
            }

            private void operation(long at, int row, String type, String value) {
                while (!faults.isEmpty() && faults.peek().time <= at) {
                    FaultEvent fault = faults.remove();
                    line(fault.time, "worker nemesis", "util", fault.text);
                }
                line(at, "worker " + history.client(row), "util", history.client(row) + "\t:" + type + "\t:"
                        + history.operation(row).label() + "\t" + value);
            }
        });
    }
}
