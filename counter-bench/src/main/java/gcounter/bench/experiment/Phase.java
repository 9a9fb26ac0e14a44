package gcounter.bench.experiment;

import java.util.Locale;

/** The part of a node's life that a figure covers. */
public enum Phase {
    /** The experiment has only one figure, so its sentence names no phase. */
    UNNAMED(""),
    COLD("While cold"),
    WARM("Once warm"),
    WHOLE("Over the whole test");

    private final String words;

    Phase(String words) {
        this.words = words;
    }

    String prefix() {
        return words.isEmpty() ? "" : words + ", ";
    }

    String suffix() {
        return words.isEmpty() ? "" : " " + words.toLowerCase(Locale.ROOT);
    }
}
