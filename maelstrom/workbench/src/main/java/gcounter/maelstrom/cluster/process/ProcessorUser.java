package gcounter.maelstrom.cluster.process;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The three parties that share the processors during a test. */
public enum ProcessorUser {
    WORKBENCH("its other threads"),
    NODES("the nodes"),
    OTHERS("other programs");

    private final String noun;

    ProcessorUser(String noun) {
        this.noun = noun;
    }

    /** The name in a sentence about the workbench. */
    public String noun() {
        return noun;
    }

    /** The name in the results. */
    @JsonValue
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
