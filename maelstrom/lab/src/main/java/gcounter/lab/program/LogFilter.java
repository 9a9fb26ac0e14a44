package gcounter.lab.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks {@link Secrets} in the output of a process that we start. A JVM announces its variables in a line "Picked up
 * ...". Their words can also appear without that prefix: a variable may have several lines, and an error may quote an
 * option. So the filter also masks each such word wherever it stands alone. Immutable.
 */
public final class LogFilter {
    /** For the processes that inherit this one's variables. */
    public static final LogFilter INHERITED = new LogFilter(System.getenv());

    private static final Pattern TOKEN = Pattern.compile("\\S+");
    /** A longer line is filtered in pieces. Linux allows 128 KiB for a variable. */
    private static final int LONGEST_LINE = 1 << 20;

    /** What is shown in place of each token that may be secret. */
    private final Map<String, String> masks = new HashMap<>();

    LogFilter(Map<String, String> environment) {
        Stream.concat(JvmOptions.JAVA_VARIABLES.stream(), Stream.of(JvmOptions.LAUNCHER_VARIABLE))
                .flatMap(name -> Secrets.words(environment.getOrDefault(name, "")).stream())
                .forEach(this::learn);
    }

    /** A word with white space between its quotes has several tokens. */
    private void learn(String word) {
        String masked = Secrets.maskWord(word);
        if (!masked.equals(word)) {
            List<String> tokens = List.of(word.split("\\s+"));
            tokens.forEach(token -> masks.put(token, Secrets.MASK));
            masks.put(tokens.get(0), masked);
        }
    }

    /** Returns whether the variables have anything to hide. */
    public boolean isNeeded() {
        return !masks.isEmpty();
    }

    /** Masks a line, or several. */
    public String mask(String text) {
        String masked = Secrets.maskAnnouncement(text);
        if (!isNeeded()) {
            return masked;
        }
        return TOKEN.matcher(masked)
                .replaceAll(token -> Matcher.quoteReplacement(masks.getOrDefault(token.group(), token.group())));
    }

    /** Returns a stream that masks each line on its way to another. A line without secrets keeps its bytes. */
    public OutputStream before(OutputStream log) {
        return new Lines(log);
    }

    /** Holds a line back until it is complete, or until the stream is closed. One thread at a time. */
    private final class Lines extends OutputStream {
        private final OutputStream log;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(OutputStream log) {
            this.log = log;
        }

        @Override
        public void write(int next) throws IOException {
            write(new byte[] {(byte) next}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteArrayOutputStream complete = new ByteArrayOutputStream();
            int start = offset;
            for (int i = offset; i < offset + length; i++) {
                if (bytes[i] == '\n') {
                    line.write(bytes, start, i + 1 - start);
                    moveLineTo(complete);
                    start = i + 1;
                }
            }
            line.write(bytes, start, offset + length - start);
            if (line.size() > LONGEST_LINE) {
                moveLineTo(complete);
            }
            complete.writeTo(log);
        }

        private void moveLineTo(OutputStream target) throws IOException {
            String text = line.toString(StandardCharsets.UTF_8);
            String masked = mask(text);
            target.write(masked.equals(text) ? line.toByteArray() : masked.getBytes(StandardCharsets.UTF_8));
            line.reset();
        }

        @Override
        public void close() throws IOException {
            try (log) {
                moveLineTo(log);
            }
        }
    }
}
