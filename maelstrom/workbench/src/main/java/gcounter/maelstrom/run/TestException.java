package gcounter.maelstrom.run;

/** Thrown when a test can't run to its end. The message is a sentence for the user; there is no stack trace. */
public final class TestException extends Exception {
    private static final long serialVersionUID = 1;

    TestException(String sentence) {
        super(sentence, null, false, false);
    }
}
