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
    private static final int LAST_LINES = 8;
    private static final int MOST_ERRORS = 3;
    private static final int FRAMES = 3;
    private static final int WIDTH = 160;
    private static final Pattern ERROR = Pattern.compile("Error|ERROR|error:|Exception|panic|(?i:fatal)");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    /** How often each error occurs, by its {@link #shape}. */
    private final Multiset<String> counts = LinkedHashMultiset.create();
    /** The first occurrence of each, with the nearest frames of its stack trace. */
    private final Map<String, List<String>> excerpts = new HashMap<>();
    private final Queue<String> end = EvictingQueue.create(LAST_LINES);
    private final String stopped;
    /** The indented lines since the last other line. Python prints the frames before the error. */
    private final Queue<String> frames = EvictingQueue.create(FRAMES);
    /** The excerpt of the last line that was not indented. Other languages print the frames after the error. */
    private List<String> excerpt = new ArrayList<>();

    /** @param stopped a node that has crashed or fallen silent, or null */
    NodeLogs(Map<String, ByteSource> logs, String stopped) {
        this.stopped = stopped;
        logs.forEach(this::scan);
    }

    private void scan(String node, ByteSource log) {
        frames.clear();
        excerpt = new ArrayList<>();
        try {
            log.asCharSource(UTF_8).forEachLine(line -> take(node, COLOUR.matcher(line).replaceAll("")));
        } catch (IOException e) {
            take(node, "Error: the log can't be read: " + e.getMessage());
        }
    }

    private void take(String node, String whole) {
        String line = CONTROL.matcher(Text.shorten(whole, WIDTH)).replaceAll(" ");
        if (line.isBlank()) {
            return;
        }
        if (node.equals(stopped)) {
            end.add(line);
        }
        String labelled = "  " + node + ": " + line;
        if (line.startsWith(" ")) {
            frames.add(labelled);
        } else {
            excerpt = new ArrayList<>(frames);
            frames.clear();
            if (isError(whole)) {
                counts.add(shape(line));
                excerpts.putIfAbsent(shape(line), excerpt);
            }
        }
        if (excerpt.size() <= FRAMES) {
            excerpt.add(labelled);
        }
    }

    /** A word after {@code "type"} only belongs to a message that the line quotes. */
    private static boolean isError(String line) {
        int quote = line.indexOf("\"type\"");
        return ERROR.matcher(quote < 0 ? line : line.substring(0, quote)).find();
    }

    /** Errors that differ only in numbers, times and ids have one shape. */
    private static String shape(String line) {
        return line.replaceAll("\\w*\\d\\w*", "");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> inEnd = end.stream().map(NodeLogs::shape).toList();
        counts.elementSet().stream().filter(error -> !inEnd.contains(error))
                .sorted(Comparator.comparingInt(counts::count)).limit(MOST_ERRORS)
                .forEach(error -> lines.addAll(excerpts.get(error)));
        if (!lines.isEmpty()) {
            lines.add(0, "Errors in node-logs/:");
        }
        if (!end.stream().allMatch(line -> line.startsWith(Cluster.RESTART_MARK))) {
            lines.add("The last lines of node-logs/" + stopped + ".log when the test ended:");
            end.forEach(line -> lines.add("  " + line));
        }
        return lines;
    }
}
