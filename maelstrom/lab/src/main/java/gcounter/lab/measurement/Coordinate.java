package gcounter.lab.measurement;

import java.util.regex.Pattern;

/**
 * One respect in which measurements can differ, such as the method, the number of threads or a parameter. Immutable.
 *
 * @param kind also sets a user's parameter apart from a built-in coordinate of the same name
 */
public record Coordinate(String name, Kind kind) {
    /** A value that can stand in a sentence without the name of its coordinate. */
    private static final Pattern WORD = Pattern.compile("(?!true$|false$)\\p{L}.*");

    /** The origin of a coordinate's values. */
    public enum Kind {
        /** They are names, such as those of runs, methods and revisions. */
        NAME,
        /** They are settings of the harness, such as the number of threads. */
        SETTING,
        /** They are the values of a benchmark's parameter. */
        PARAMETER
    }

    /** Returns the words for a value in a sentence: {@code lock}, but {@code size=10}. */
    public String describe(String value) {
        if (value.isEmpty()) {
            return "(none)";
        }
        return kind == Kind.NAME || WORD.matcher(value).matches() ? value : name + "=" + value;
    }
}
