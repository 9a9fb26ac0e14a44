package gcounter.maelstrom.workload;

/** The outcome of an operation, in Jepsen's terms. */
public enum Outcome {
    /** It has not ended yet. */
    OPEN,
    /** It happened. */
    OK,
    /** It certainly did not happen. */
    FAIL,
    /** It is in doubt: it may have happened, may happen later, or may never happen. */
    INFO;

    public String label() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
