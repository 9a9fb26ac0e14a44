package gcounter.lab.measurement;

/** The part of a node's life that a figure covers. */
public enum Phase {
    /** The experiment has only one figure, so its sentence names no phase. */
    UNNAMED(""),
    COLD("while cold"),
    WARM("once warm"),
    WHOLE("over the whole test");

    /** A node is cold from its start until it has served this many operations: a whole life under Maelstrom. */
    public static final int COLD_OPERATIONS = 10_000;
    /** A node is warm after this many operations, when its hot path is compiled: see {@code maelstrom/node.sh}. */
    public static final int WARM_OPERATIONS = 2_000_000;

    private final String words;

    Phase(String words) {
        this.words = words;
    }

    /** Returns whether this is a part of a node's life. The figure of such a part gets a sentence of its own. */
    public boolean isPart() {
        return this == COLD || this == WARM;
    }

    /** Returns the words that follow a quantity's name. */
    public String suffix() {
        return words.isEmpty() ? "" : " " + words;
    }
}
