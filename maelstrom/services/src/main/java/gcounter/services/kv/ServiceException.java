package gcounter.services.kv;

import gcounter.node.wire.ErrorCode;
import tools.jackson.databind.node.ObjectNode;

/** Thrown when a service rejects a request. It carries an {@link ErrorCode}, and no stack trace. */
public final class ServiceException extends Exception {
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
