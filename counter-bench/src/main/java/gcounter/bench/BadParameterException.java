package gcounter.bench;

/** A benchmark rejects a value that the user gave it. JMH passes this from the fork to {@code bench}. */
public final class BadParameterException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public BadParameterException(String message) {
        super(message);
    }
}
