package gcounter.bench;

/** The requests that a benchmark sends. Spelled as on the command line. */
public enum Mix {
    /** Adds alone. */
    adds,
    /** Two reads for each add, as under Maelstrom. */
    mixed
}
