package gcounter.lab.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masks {@link Secrets} in the output of a process that we start. A JVM announces its variables in a line "Picked up
 * ...". Their words can also appear without that prefix: a variable may have several lines, an error may quote an
 * option, and {@code -XshowSettings} lists the properties. So the filter also masks these forms of each such word,
 * wherever they stand between white space or quotes. Immutable.
 */
public final class LogFilter {
    /** For the processes that inherit this one's variables. */
    public static final LogFilter INHERITED = new LogFilter(System.getenv());

    /** A longer line is filtered in pieces. Linux allows 128 KiB for a variable. */
    private static final int LONGEST_LINE = 1 << 20;

    /** What is shown in place of each text that may be secret. */
    private final Map<String, String> masks = new HashMap<>();
    private final Pattern secret;

    LogFilter(Map<String, String> environment) {
        Stream<String> ofJava = JvmOptions.JAVA_VARIABLES.stream()
                .flatMap(name -> Secrets.words(environment.getOrDefault(name, "")).stream());
        // A launcher knows no quotes.
        Stream<String> ofLauncher = Stream.of(environment.getOrDefault(JvmOptions.LAUNCHER_VARIABLE, "").split("\\s+"));
        Stream.concat(ofJava, ofLauncher).filter(word -> !Secrets.maskWord(word).equals(word)).forEach(this::learn);
        String longestFirst = masks.keySet().stream().sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote).collect(Collectors.joining("|"));
        secret = Pattern.compile("(?<![^\\s\"'])(?:" + longestFirst + ")(?![^\\s\"'])");
    }

    private void learn(String word) {
        String masked = Secrets.maskWord(word);
        String unquoted = word.replaceAll("[\"']", "");
        learn(word, masked);
        learn(unquoted, masked);
        learn(unquoted.replaceFirst("^-XX:[+-]?", ""), masked);
        learn(asSetting(unquoted), asSetting(masked));
    }

    /** Output is filtered line by line, so each line of a text has a mask of its own. */
    private void learn(String text, String masked) {
        List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        for (int i = 0; i < lines.size(); i++) {
            masks.put(lines.get(i), i == 0 ? masked : Secrets.MASK);
        }
    }

    private static String asSetting(String option) {
        return option.replaceFirst("^-D([^=]+)=", "$1 = ");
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
        return secret.matcher(masked).replaceAll(found -> Matcher.quoteReplacement(masks.get(found.group())));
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
