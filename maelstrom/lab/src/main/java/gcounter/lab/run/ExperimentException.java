package gcounter.lab.run;

import java.io.IOException;

/** An experiment can't go on. The message tells the user why. */
public final class ExperimentException extends IOException {
    private static final long serialVersionUID = 1;

    public ExperimentException(String message) {
        super(message);
    }
}
