package gcounter.maelstrom.sweep;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.ReversedLinesFileReader;

/** Quotes the end of a failed node's stderr, which usually says more than its exit status. Stateless. */
final class LastWords {
    private static final Pattern NODE = Pattern.compile("[Nn]ode ([\\w.-]*\\w)");
    /** A JVM that rejects an option prints four lines, and the first names the option. */
    private static final int LINES = 4;
    private static final int SEARCHED_LINES = 100;
    private static final int WIDTH = 200;

    private LastWords() {}

    /**
     * Returns a sentence with a space before it; empty if the reason names no node, or if that wrote nothing.
     *
     * @param test the directory in which the test ran
     */
    static String of(String reason, Path test) throws IOException {
        Matcher node = NODE.matcher(reason);
        Path log = node.find() ? test.resolve("store/latest/node-logs").resolve(node.group(1) + ".log") : null;
        if (log == null || !Files.isRegularFile(log)) {
            return "";
        }
        try (ReversedLinesFileReader backwards = ReversedLinesFileReader.builder().setPath(log).get()) {
            List<String> lines = backwards.readLines(SEARCHED_LINES).stream().filter(LastWords::isMessage).limit(LINES)
                    .map(line -> Ascii.truncate(line, WIDTH, "…")).toList();
            return lines.isEmpty() ? "" : " Its stderr ends with \"" + String.join(" ", lines.reversed()) + "\".";
        }
    }

    /** The frames of a stack trace are indented. */
    private static boolean isMessage(String line) {
        return !line.isEmpty() && !Character.isWhitespace(line.charAt(0)) && !line.contains("Picked up ");
    }
}
