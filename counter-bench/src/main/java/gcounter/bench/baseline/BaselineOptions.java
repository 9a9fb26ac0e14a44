package gcounter.bench.baseline;

import gcounter.node.rehearsal.Rehearsal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The command line of a baseline that lacks the node's flusher. It accepts any option, so that a sweep can pass the
 * same ones to all its nodes. It does without picocli, as the node does, so that both start equally fast.
 *
 * @param ignored the arguments besides {@code --rehearsal}
 */
record BaselineOptions(int rehearsalMillis, List<String> ignored) {
    private static final String REHEARSAL = "--rehearsal";
    private static final String REHEARSAL_IS = REHEARSAL + "=";

    /** @throws IllegalArgumentException if the rehearsal's time is invalid */
    static BaselineOptions read(List<String> args) {
        int millis = Rehearsal.MILLIS;
        List<String> ignored = new ArrayList<>();
        for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
            String arg = rest.next();
            if (arg.equals(REHEARSAL)) {
                millis = millis(rest.hasNext() ? rest.next() : "");
            } else if (arg.startsWith(REHEARSAL_IS)) {
                millis = millis(arg.substring(REHEARSAL_IS.length()));
            } else {
                ignored.add(arg);
            }
        }
        return new BaselineOptions(millis, ignored);
    }

    private static int millis(String value) {
        if (!value.matches("\\+?\\d{1,9}")) {
            throw new IllegalArgumentException(
                    REHEARSAL + " must be a number of milliseconds from 0 to 999999999, not '" + value + "'");
        }
        return Integer.parseInt(value);
    }
}
