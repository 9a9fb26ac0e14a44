package gcounter.lab.measurement;

/**
 * The meaning of a figure, and the words for a difference in it: "b <i>takes</i> 5 % <i>more CPU</i> than a".
 * Immutable.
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
    /** The cost of {@link #SPEED}. */
    public static final Quantity TIME = of("time per operation", "takes", false);
    /** The bytes that an operation allocates. */
    public static final Quantity ALLOCATION = new Quantity("allocation", "allocates", "more", "less", false);

    /** Returns a quantity of which one side has or takes "more" than the other. */
    public static Quantity of(String name, String verb, boolean moreIsBetter) {
        return new Quantity(name, verb, "more " + name, "less " + name, moreIsBetter);
    }

    /** Returns the quantity of which less is better: this one, or its inverse. */
    public Quantity asCost() {
        if (!moreIsBetter) {
            return this;
        }
        return equals(SPEED) ? TIME : of("inverse " + name, "has", false);
    }

    /** Returns whether a single fork is enough for a verdict, because the figure hardly varies. */
    public boolean isExact() {
        return equals(ALLOCATION);
    }

    /** Returns the largest difference that does not count. Fractions of a byte are allocations of the harness. */
    public double resolution() {
        return equals(ALLOCATION) ? 0.5 : 0;
    }
}
