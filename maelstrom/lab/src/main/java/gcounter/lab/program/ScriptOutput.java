package gcounter.lab.program;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the places where a script names a file only to write it. A file that it misses counts as a part of the program,
 * so a sweep stops rather than pools two programs. A trial run could not tell the node's writes from the user's edits.
 * Stateless.
 */
final class ScriptOutput {
    /** A pair of parentheses, with up to two more levels inside. */
    private static final String GROUP = "\\((?:[^()]|\\((?:[^()]|\\([^()]*+\\))*+\\))*+\\)";
    private static final String ARGUMENT = "(?:[^,()\\n]|" + GROUP + ")++";
    private static final String QUOTED_PATH = "\"(?=[\\w$~]|\\.*/)(?:\\$" + GROUP + "|[^\"\\n])++\"";
    private static final String IN_A_WORD = "(?:\\$" + GROUP + "|[^\\s;|&(])";
    private static final String WORD = "(?:" + QUOTED_PATH + "|" + IN_A_WORD + ")" + IN_A_WORD + "*+";
    private static final String PATH_OBJECT = "(?:\\b\\w+|" + GROUP + ")";
    private static final String MODE = "\\s*(?:mode *= *)?[\"'][wa][bt]?[\"']";
    private static final Pattern WRITE = Pattern.compile(String.join("|",
            "(?:(?<![=-])>++|\\btee(?: -a)? |cProfile -o |-Xlog:|-XX:StartFlightRecording) *" + WORD,
            "\\bopen\\(\\s*" + ARGUMENT + "," + MODE,
            PATH_OBJECT + "\\.(?:write_text|write_bytes|open\\(" + MODE + ")",
            "\\b(?:basicConfig|\\w*FileHandler|os\\.replace|os\\.rename)" + GROUP,
            "\\b(?:(?:write|append)File(?:Sync)?|createWriteStream|File\\.write)\\(" + ARGUMENT));
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)^[ \\t]*(?:const |let |var )?(\\w+) *=[^;\\n]*");
    /** A variable with a file's contents is no mere path, and other modules may use it. */
    private static final Pattern READ = Pattern.compile("(?i)read|load|open|parse|require|\\bcat\\b|<");

    private ScriptOutput() {}

    /** Returns the code without those places, and without the variables that only they use. */
    static String inputs(String code) {
        String writes = WRITE.matcher(code).results().map(MatchResult::group).collect(Collectors.joining(" "));
        String rest = WRITE.matcher(code).replaceAll(" ").replace("dotenv", "dotenv '.env'"); // it implies that name
        return ASSIGNMENT.matcher(rest).replaceAll(assignment -> {
            Pattern variable = Pattern.compile("(?<![\\w./\"'])" + assignment.group(1) + "\\b");
            boolean isOnlyWritten = variable.matcher(writes).find() && variable.matcher(rest).results().count() == 1;
            boolean isPath = !READ.matcher(assignment.group()).find();
            return isOnlyWritten && isPath ? "" : Matcher.quoteReplacement(assignment.group());
        });
    }
}
