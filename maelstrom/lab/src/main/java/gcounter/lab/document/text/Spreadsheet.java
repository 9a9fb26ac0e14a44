package gcounter.lab.document.text;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from interpreting users' text. {@code tables.js} does the same for a page. Stateless. */
public final class Spreadsheet {
    /** A spreadsheet shows such a number as it was written. */
    private static final Pattern PLAIN_NUMBER = Pattern.compile("0|-?[1-9]\\d{0,14}");
    /** An apostrophe gets a second one, so that a script can always remove the first. */
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r']|\\s*[=+@-]");
    private static final Pattern NUMBER_OR_DATE = Pattern.compile("\\.?\\d[\\d.,:/%eE+-]*");

    private Spreadsheet() {
    }

    /** Puts an apostrophe before a text that would be taken for a formula, or be rewritten as a number or a date. */
    public static String text(String cell) {
        boolean isInterpreted = FORMULA.matcher(cell).lookingAt() || NUMBER_OR_DATE.matcher(cell).matches();
        return isInterpreted && !PLAIN_NUMBER.matcher(cell).matches() ? "'" + cell : cell;
    }
}
