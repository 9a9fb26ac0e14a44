package gcounter.maelstrom.console;

import java.io.PrintWriter;
import java.util.Locale;

/** Prints lines to stderr. On a terminal it also keeps a progress bar below them. For any thread. */
public final class Console {
    private static final String TO_START_AND_ERASE = "\r\u001b[K";
    private static final int BAR = 20;
    private static final int SHORT_BAR = 8;
    private static final int WIDE = 120;

    private final PrintWriter out;
    private final int columns;
    private String status = "";

    /** The launcher finds out how wide the terminal is, and whether there is one. */
    public Console(PrintWriter out) {
        this(out, Integer.getInteger("maelstrom.columns", 0));
    }

    /** @param columns the terminal's width; 0 when there is no terminal */
    Console(PrintWriter out, int columns) {
        this.out = out;
        this.columns = columns;
    }

    /** Prints a line; the bar, if there is one, moves down. */
    public synchronized void line(String text) {
        if (status.isEmpty()) {
            out.println(text);
        } else {
            out.print(TO_START_AND_ERASE + text + System.lineSeparator() + status);
        }
        out.flush();
    }

    boolean isTerminal() {
        return columns > 0;
    }

    /** Redraws the bar, or prints a line where there is no terminal. */
    synchronized void show(ProgressSnapshot snapshot) {
        if (!isTerminal()) {
            line(snapshot.line());
            return;
        }
        int length = columns <= WIDE ? SHORT_BAR : BAR;
        int done = (int) Math.min(length, Math.round(length * snapshot.seconds() / Math.max(1, snapshot.total())));
        String text = String.format(Locale.ROOT, "%.0f/%.0f s [%s%s] %s", snapshot.seconds(), snapshot.total(),
                "#".repeat(done), "-".repeat(length - done), snapshot.summary());
        status = text.length() < columns ? text : text.substring(0, Math.max(0, columns - 2)) + "…";
        out.print(TO_START_AND_ERASE + status);
        out.flush();
    }

    /** Stops redrawing the bar. Further output starts below it. */
    synchronized void endBar() {
        if (!status.isEmpty()) {
            status = "";
            out.println();
            out.flush();
        }
    }
}
