package gcounter.maelstrom.console;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Wraps, shortens and groups text for a terminal. Stateless. */
public final class Text {
    /** Its parts are words, and one of them may have no digit. */
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    /** A word has only ASCII letters and digits, so {@code total_n0} is two words. */
    private static final Pattern WORD_WITH_DIGIT = Pattern.compile("(?<!\\p{Alnum})\\p{Alpha}*+\\d\\p{Alnum}*");

    private Text() {
    }

    /** A whole number with all its digits, such as "1,200". */
    public static String figure(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** A number with its noun, such as "1 message" or "1,200 messages". */
    public static String count(long number, String noun) {
        return figure(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /** Breaks text at spaces. A word that is longer than the width gets a line of its own. */
    public static List<String> wrap(String text, int width) {
        return Pattern.compile("(\\S{" + width + ",}|.{1," + width + "})(?: |$)", Pattern.DOTALL).matcher(text)
                .results().map(line -> line.group(1)).toList();
    }

    /** Like {@link #wrap(String, int)}, but {@linkplain #shorten shortens} text that needs too many lines. */
    public static List<String> wrap(String text, int width, int mostLines) {
        for (int length = (width + 1) * mostLines; ; length--) {
            List<String> lines = wrap(shorten(text, length), width);
            if (lines.size() <= mostLines) {
                return lines;
            }
        }
    }

    /**
     * Returns a key that texts of one kind share: those that differ only in numbers, times and ids. It drops the words
     * with digits before it {@linkplain #shorten shortens} the text, because their lengths would move the cut.
     */
    public static String kind(String text, int longest) {
        String withoutUuids = UUID.matcher(text).replaceAll("0");
        return shorten(WORD_WITH_DIGIT.matcher(withoutUuids).replaceAll(""), longest);
    }

    /** Replaces the middle of a long text with an ellipsis. The end stays, because it often has the conclusion. */
    public static String shorten(String text, int longest) {
        if (text.codePointCount(0, text.length()) <= longest) {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, longest / 2)) + "…"
                + text.substring(text.offsetByCodePoints(text.length(), -(longest - 1) / 2));
    }
}
