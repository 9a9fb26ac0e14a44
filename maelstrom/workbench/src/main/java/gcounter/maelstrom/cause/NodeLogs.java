package gcounter.maelstrom.cause;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.io.ByteSource;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.console.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;

/**
 * Selects lines from the nodes' stderr. Many nodes log each message, so it shows the end of a log only for a node that
 * has stopped. Of the errors in all logs it shows the rarest, because a frequent one is routine.
 */
final class NodeLogs {
    /** Of all logs together. The ends of larger ones are searched. */
    private static final long MOST_BYTES = 1 << 27;
    private static final int MOST_ERRORS = 3;
    private static final int FRAMES = 3;
    private static final int WIDTH = 160;
    private static final Pattern ERROR = Pattern.compile("(?i)error|exception|failed|panic|fatal");

    /** How often each error occurs, by its {@linkplain Text#kind kind}. */
    private final Multiset<String> counts = LinkedHashMultiset.create();
    /** The first occurrence of each, with the nearest frames of its stack trace. */
    private final Map<String, List<String>> excerpts = new HashMap<>();
    private final Queue<String> end;
    private final String stopped;
    /** The indented lines since the last other line. Python prints the frames before the error. */
    private final Queue<String> frames = EvictingQueue.create(FRAMES);
    /** The excerpt of the last line that was not indented. Other languages print the frames after the error. */
    private List<String> excerpt = new ArrayList<>();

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
    }

    private void take(String node, String line) {
        if (line.isBlank()) {
            return;
        }
        if (node.equals(stopped)) {
            end.add(line);
        }
        String labelled = node + ": " + line;
        if (Character.isWhitespace(line.charAt(0))) {
            frames.add(labelled);
        } else {
            excerpt = new ArrayList<>(frames);
            frames.clear();
            if (ERROR.matcher(withoutMessage(line)).find()) {
                String kind = Text.kind(line, WIDTH);
                counts.add(kind);
                excerpts.putIfAbsent(kind, excerpt);
            }
        }
        if (excerpt.size() <= FRAMES) {
            excerpt.add(labelled);
        }
    }

    /** Cuts off a message that the line quotes, because its type may be "error". */
    private static String withoutMessage(String line) {
        int brace = line.indexOf('{');
        return brace >= 0 && line.indexOf("type", brace) >= 0 ? line.substring(0, brace) : line;
    }

    /** Removes colours and control characters. */
    private static String printable(String line) {
        return "  " + Text.shorten(line.replaceAll("\\e\\[[0-9;]*m", ""), WIDTH).replaceAll("\\p{Cc}", " ");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> inEnd = end.stream().map(line -> Text.kind(line, WIDTH)).toList();
        counts.elementSet().stream().filter(error -> !inEnd.contains(error))
                .sorted(Comparator.comparingInt(counts::count)).limit(MOST_ERRORS)
                .flatMap(error -> excerpts.get(error).stream()).forEach(line -> lines.add(printable(line)));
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
