package gcounter.lab.comparison;

/** The verdict on all findings, with its exit statuses. */
public enum OverallVerdict {
    NOT_SLOWER("Not slower", 0, 0),
    SLOWER("Slower", 1, 1),
    /** With 125, {@code git bisect run} skips a commit. */
    UNDECIDED("Can't tell", 2, 125);

    /** The description of the flag {@code --bisect}. */
    public static final String BISECT_HELP = "Exit as 'git bisect run' expects: 0 if no variant is slower than its "
            + "reference, 1 if one is, 125 if the experiment can't tell or a revision can't be built or measured. "
            + "Default: off";

    private final String words;
    private final int status;
    private final int bisectStatus;

    OverallVerdict(String words, int status, int bisectStatus) {
        this.words = words;
        this.status = status;
        this.bisectStatus = bisectStatus;
    }

    public String words() {
        return words;
    }

    public int status() {
        return status;
    }

    /** Returns the status that {@code git bisect run} expects. */
    public int bisectStatus() {
        return bisectStatus;
    }
}
