package gcounter.lab.program;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what may be stored or shown of an inherited variable, which can hold passwords. A plain tuning flag stays, a
 * property loses its value, and any other word is masked:
 *
 * <pre>
 * -Xmx1g -Dhttps.proxyPassword=abc -javaagent:apm.jar=abc
 * -Xmx1g -Dhttps.proxyPassword=*** ***
 * </pre>
 *
 * <p>A mask says nothing about the text that it hides, because even a hash would let a reader test guesses. Masking a
 * text twice changes nothing, so results are masked both when they are made and when they are read. Stateless.
 */
public final class Secrets {
    static final String MASK = "***";

    /** The variables that change how programs run. Results record them. */
    private static final Pattern OF_OPTIONS = Pattern.compile("[A-Z0-9_]*(?:_OPTS|_OPTIONS)|GODEBUG|LD_PRELOAD");
    private static final Pattern OF_NUMBER = Pattern.compile("GOMAXPROCS|GOGC|MALLOC_[A-Z_]+");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+|off");

    /** As in a JVM, white space between quotes does not end a word. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"?|'[^']*+'?)++");
    private static final Pattern TUNING_FLAG = Pattern.compile("-XX:[+-]?\\w+|-XX:\\w+=-?[\\d.]+[kmgtKMGT]?"
            + "|-X[a-z]+(?:\\d+[a-zA-Z]{0,2})?|-Xshare:(?:on|off|auto)|-server|-ea|-da");
    private static final Pattern PROPERTY = Pattern.compile("(-D[\\w.-]+)(=.*)?", Pattern.DOTALL);
    private static final Pattern ANNOUNCEMENT = Pattern.compile("(Picked up \\w+_OPTIONS: )(.*)");
    private static final String PASSWORD_FLAG = "--password";

    private Secrets() {
    }

    /** Returns whether results record a variable. */
    static boolean isRecorded(String variable) {
        return OF_OPTIONS.matcher(variable).matches() || OF_NUMBER.matcher(variable).matches();
    }

    /** Returns a copy in which the recorded variables are masked. Other entries stay as they are. */
    public static Map<String, String> maskVariables(Map<String, String> entries) {
        Map<String, String> masked = new LinkedHashMap<>(entries);
        masked.replaceAll((name, value) -> mayBeSecret(name, value) ? maskOptions(value) : value);
        return masked;
    }

    private static boolean mayBeSecret(String name, String value) {
        if (value == null || !isRecorded(name)) {
            return false;
        }
        return !(OF_NUMBER.matcher(name).matches() && NUMBER.matcher(value).matches());
    }

    /** Masks options that are separated by white space. */
    static String maskOptions(String options) {
        return words(options).stream().map(Secrets::maskWord).collect(Collectors.joining(" "));
    }

    static List<String> words(String options) {
        return WORD.matcher(options).results().map(MatchResult::group).toList();
    }

    /** Masks one option, which may hold white space. */
    public static String maskWord(String word) {
        String unquoted = word.replaceAll("[\"']", "");
        if (TUNING_FLAG.matcher(unquoted).matches()) {
            return word;
        }
        Matcher property = PROPERTY.matcher(unquoted);
        if (!property.matches()) {
            return MASK;
        }
        return property.group(2) == null ? word : property.group(1) + "=" + MASK;
    }

    /** Masks the options in a JVM's line "Picked up JAVA_TOOL_OPTIONS: ...". Any other line stays as it is. */
    static String maskAnnouncement(String line) {
        return ANNOUNCEMENT.matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + maskOptions(found.group(2))));
    }

    /** Masks the value of {@code --password} in a command line. */
    public static String maskPassword(String command) {
        return String.join(" ", maskPassword(words(command)));
    }

    /** Masks the value of Jepsen's {@code --password}. The node's arguments, after {@code --}, stay as typed. */
    public static List<String> maskPassword(List<String> arguments) {
        List<String> masked = new ArrayList<>(arguments);
        int end = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        for (int i = 0; i < end; i++) {
            String word = arguments.get(i);
            boolean followsFlag = i > 0 && arguments.get(i - 1).equals(PASSWORD_FLAG);
            if (word.startsWith(PASSWORD_FLAG + "=")) {
                masked.set(i, PASSWORD_FLAG + "=" + MASK);
            } else if (followsFlag && !word.startsWith("--")) {
                masked.set(i, MASK);
            }
        }
        return masked;
    }
}
