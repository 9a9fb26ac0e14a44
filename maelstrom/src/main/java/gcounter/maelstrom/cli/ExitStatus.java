package gcounter.maelstrom.cli;

import gcounter.maelstrom.check.Verdict;

/** The workbench's exit statuses: those of Maelstrom, and one for Ctrl-C. */
public final class ExitStatus {
    public static final int INTERRUPTED = 130;
    public static final int BAD_ARGUMENTS = 254;
    public static final int COULD_NOT_RUN = 255;

    private ExitStatus() {
    }

    public static int of(Verdict valid) {
        return switch (valid) {
            case VALID -> 0;
            case INVALID -> 1;
            case UNKNOWN -> 2;
        };
    }
}
