package gcounter.maelstrom.cause;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.io.ByteSource;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.console.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;

/**
 * Selects lines from the nodes' stderr. Many nodes log each message, so it shows the end of a log only for a node that
 * has stopped. Of the errors in all logs it shows the rarest, because a frequent one is routine.
 *
 * <p>An error that ends in a colon has its text on the next line, as with Maelstrom's Go library or a panic in Rust.
 * If a space follows the colon, the text is empty, as that of Python's timeouts is.
 */
final class NodeLogs {
    /** Of all logs together. The ends of larger ones are searched. */
    private static final long MOST_BYTES = 1 << 27;
    private static final int MOST_ERRORS = 3;
    private static final int FRAMES = 3;
    private static final int WIDTH = 160;
    private static final Pattern ERROR = Pattern.compile("(?i)error|exception|failed|panic|fatal");
    /** Go prints the body of a message byte by byte, as in <code>{0x7b, 0x7d}</code>. */
    private static final Pattern GO_BODY = Pattern.compile("RawMessage\\{0x[\\p{XDigit}x, ]++}");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    /** How often each error occurs, by the {@linkplain Text#kind kinds} of its lines. */
    private final Multiset<List<String>> counts = LinkedHashMultiset.create();
    /** The same by the first line alone. It ranks first, so that the texts of a routine error hide no rare one. */
    private final Multiset<String> firstLines = HashMultiset.create();
    /** The first occurrence of each error, with the nearest frames of its stack trace. */
    private final Map<List<String>, List<String>> excerpts = new HashMap<>();
    private final Queue<String> end;
    private final String stopped;
    /** The indented lines since the last other line. Python prints the frames before the error. */
    private final Queue<String> frames = EvictingQueue.create(FRAMES);
    /** The excerpt of the last line that was not indented. Other languages print the frames after the error. */
    private List<String> excerpt = new ArrayList<>();
    /** The lines of the error in that excerpt, until it is counted. Empty if it has none. */
    private final List<String> error = new ArrayList<>();
    /** Whether the last line that was not indented had a colon at its very end. */
    private boolean endedInColon;

    /** @param stopped a node that has crashed or fallen silent, or null */
    NodeLogs(Map<String, ByteSource> logs, String stopped, int lastLines) {
        this.stopped = stopped;
        end = EvictingQueue.create(lastLines);
        logs.forEach((node, log) -> scan(node, log, MOST_BYTES / logs.size()));
    }

    private void scan(String node, ByteSource log, long bytes) {
        frames.clear();
        excerpt = new ArrayList<>();
        try {
            log.slice(Math.max(0, log.size() - bytes), bytes).asCharSource(UTF_8).forEachLine(line -> take(node, line));
        } catch (IOException e) {
            take(node, "Error: the log can't be read: " + e.getMessage());
        }
        countError();
    }

    private void take(String node, String logged) {
        String untrimmed = withoutNoise(logged);
        String line = untrimmed.stripTrailing();
        if (line.isEmpty()) {
            return;
        }
        if (node.equals(stopped)) {
            end.add(line);
        }
        String labelled = node + ": " + line;
        if (Character.isWhitespace(line.charAt(0))) {
            takeFrame(labelled);
            return;
        }
        if (isTextOfError(line)) {
            error.add(line);
        } else {
            beginExcerpt(line);
        }
        excerpt.add(labelled);
        endedInColon = untrimmed.endsWith(":");
    }

    private static String withoutNoise(String line) {
        String plain = COLOUR.matcher(line).replaceAll("");
        return GO_BODY.matcher(plain).replaceAll("RawMessage{…}");
    }

    private void takeFrame(String labelled) {
        frames.add(labelled);
        if (excerpt.size() < error.size() + FRAMES) {
            excerpt.add(labelled);
        }
    }

    /** A line that ends in a colon itself begins something else, as Python's "Traceback (most recent call last):". */
    private boolean isTextOfError(String line) {
        return error.size() == 1 && endedInColon && frames.isEmpty() && !line.endsWith(":");
    }

    private void beginExcerpt(String line) {
        countError();
        excerpt = new ArrayList<>(frames);
        frames.clear();
        if (ERROR.matcher(withoutMessage(line)).find()) {
            error.add(line);
        }
    }

    private void countError() {
        if (!error.isEmpty()) {
            List<String> kinds = kinds(error);
            counts.add(kinds);
            firstLines.add(kinds.getFirst());
            excerpts.putIfAbsent(kinds, excerpt);
            error.clear();
        }
    }

    private static List<String> kinds(Collection<String> lines) {
        return lines.stream().map(line -> Text.kind(line, WIDTH)).toList();
    }

    /** Cuts off a message that the line quotes, because its type may be "error". */
    private static String withoutMessage(String line) {
        int brace = line.indexOf('{');
        return brace >= 0 && line.indexOf("type", brace) >= 0 ? line.substring(0, brace) : line;
    }

    /** Removes control characters. */
    private static String printable(String line) {
        return "  " + Text.shorten(line, WIDTH).replaceAll("\\p{Cc}", " ");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> inEnd = kinds(end);
        Comparator<List<String>> rarestFirst = Comparator
                .<List<String>>comparingInt(kinds -> firstLines.count(kinds.getFirst()))
                .thenComparingInt(counts::count);
        counts.elementSet().stream().filter(kinds -> !inEnd.containsAll(kinds)).sorted(rarestFirst).limit(MOST_ERRORS)
                .flatMap(kinds -> excerpts.get(kinds).stream()).forEach(line -> lines.add(printable(line)));
        if (!lines.isEmpty()) {
            lines.add(0, "Errors in node-logs/:");
        }
        if (!end.stream().allMatch(line -> line.startsWith(Cluster.RESTART_MARK))) {
            lines.add("The last lines of node-logs/" + stopped + ".log when the test ended:");
            end.forEach(line -> lines.add(printable(line)));
        }
        return lines;
    }
}
