package gcounter.lab.comparison;

/**
 * The words for a difference in one figure: "b <i>takes</i> 5 % <i>more CPU</i> than a". Immutable.
 *
 * @param name         a noun, as in "the CPU per operation of b"
 * @param verb         the verb before the percentage
 * @param more         the words after the percentage, if the figure is larger
 * @param less         the same, if it is smaller
 * @param moreIsBetter whether the larger figure wins
 */
public record Quantity(String name, String verb, String more, String less, boolean moreIsBetter) {
    /** Rates of work, such as operations per second. */
    public static final Quantity SPEED = new Quantity("speed", "is", "faster", "slower", true);
}
