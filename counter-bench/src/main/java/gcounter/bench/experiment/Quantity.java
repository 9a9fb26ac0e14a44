package gcounter.bench.experiment;

/**
 * A quantity that contenders are compared in, with the words for a difference: "b <i>takes</i> 5 % <i>more CPU</i> than
 * a". Immutable.
 *
 * @param name         a noun, as in "the CPU per operation of b"
 * @param verb         what a contender does with it
 * @param more         what a contender with the larger result has or is
 * @param less         the opposite
 * @param moreIsBetter whether the larger result wins
 */
public record Quantity(String name, String verb, String more, String less, boolean moreIsBetter) {
    /** Rates of work, such as operations per second. */
    public static final Quantity SPEED = new Quantity("speed", "is", "faster", "slower", true);
}
