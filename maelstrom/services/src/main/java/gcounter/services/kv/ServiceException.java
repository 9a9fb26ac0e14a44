package gcounter.services.kv;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Thrown when a service rejects a request. It carries the error code, and no stack trace. */
public final class ServiceException extends Exception {
    public static final int NOT_SUPPORTED = 10;
    public static final int UNAVAILABLE = 11;
    public static final int MALFORMED = 12;

    private static final long serialVersionUID = 1;

    private final int code;

    public ServiceException(int code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    /** The body of the error reply. */
    public ObjectNode body() {
        return Answers.error(code, getMessage());
    }
}
