package gcounter.maelstrom.check;

/** The sets of checks that {@code --checks} and {@code --check-fresh} select. */
public enum RuleSet {
    /** Only Maelstrom's check of the final reads. */
    MAELSTROM,
    /** Also the checks of every read and reply. At least one add and one final read must succeed. */
    ALL,
    /** As {@link #ALL}; also, reads include whatever was acknowledged anywhere before they began. */
    ALL_AND_FRESH
}
