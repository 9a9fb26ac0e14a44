package gcounter.maelstrom.store;

/** Thrown when a directory has no readable results. The message is for the user; there is no stack trace. */
public final class NotATestException extends Exception {
    private static final long serialVersionUID = 1;

    public NotATestException(String sentence) {
        super(sentence, null, false, false);
    }
}
