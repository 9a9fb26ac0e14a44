package gcounter.bench.tool.readme;

import gcounter.lab.run.Environment;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the lines below a table that say when, how and where it was measured. Stateless. */
final class Origins {
    /** Matches each result of {@link #describe}. */
    private static final String LINE = "(?:Measured on|Nobody has noted) .*?";
    /** All origins of one table, whether they are hidden or not. */
    private static final Pattern OF_TABLE =
            Pattern.compile("(?m)^(?:<!-- )?(" + LINE + "(?:\\R+" + LINE + ")*)(?: -->)?(?=\\R<!-- end -->)");

    private Origins() {
    }

    /** @param run null if the results have no environment */
    static String describe(Environment run) {
        if (run == null) {
            return "Nobody has noted when and where this was measured.";
        }
        return ("Measured on " + run.day() + " by `counter-bench/" + run.command()
                + "` at commit " + run.commit() + ": " + run.machine() + ". "
                + String.join(" ", run.disturbances())).strip();
    }

    /**
     * Shows a table's origins only if they differ from those of the table above it. A comment keeps the others, because
     * they have to show when only the table above is measured again.
     */
    static String hideRepeats(String page) {
        StringBuilder rewritten = new StringBuilder();
        Matcher table = OF_TABLE.matcher(page);
        String above = "";
        while (table.find()) {
            String origins = table.group(1);
            table.appendReplacement(rewritten, origins.equals(above) ? "<!-- $1 -->" : "$1");
            above = origins;
        }
        return table.appendTail(rewritten).toString();
    }
}
