package gcounter.services.flags;

/** The exit statuses of a command that fails: those of Maelstrom, and one for Ctrl-C. */
public final class ExitStatus {
    public static final int INTERRUPTED = 130;
    public static final int BAD_ARGUMENTS = 254;
    public static final int COULD_NOT_RUN = 255;

    private ExitStatus() {
    }
}
