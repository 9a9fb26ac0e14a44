package gcounter.maelstrom.workload;

/** The kinds of operation that clients send. */
public enum Operation {
    ADD("add"),
    READ("read"),
    /** A read after the faults are healed, which has to return the full sum. */
    FINAL_READ("read");

    private final String label;

    Operation(String label) {
        this.label = label;
    }

    /** The name in results, where the final reads are reads like the others. */
    public String label() {
        return label;
    }
}
