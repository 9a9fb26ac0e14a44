package gcounter.lab.flags;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A flag's value in the form {@code [NAME=]VALUE}. Immutable.
 *
 * @param name empty if the user gave none
 */
public record Named(String name, String value) {
    private static final Pattern FORM = Pattern.compile("(?!-)([A-Za-z0-9_.+-]+)=(.*)", Pattern.DOTALL);

    public static Named parse(String text) {
        Matcher named = FORM.matcher(text);
        return named.matches() ? new Named(named.group(1), named.group(2).strip()) : new Named("", text.strip());
    }

    public String nameOr(String fallback) {
        return name.isEmpty() ? fallback : name;
    }
}
