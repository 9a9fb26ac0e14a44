package gcounter.services.message;

/** Thrown when a line is not a message. Its text is a clause that gives the reason; there is no stack trace. */
public final class MalformedMessageException extends Exception {
    private static final long serialVersionUID = 1;

    public MalformedMessageException(String reason) {
        super(reason, null, false, false);
    }
}
