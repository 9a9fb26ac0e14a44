package gcounter.lab.measurement;

/**
 * The meaning of a figure. Immutable.
 *
 * @param name a noun, such as "CPU time per request"
 */
public record Quantity(String name, boolean moreIsBetter) {
    /** Rates of work, such as operations per second. */
    public static final Quantity SPEED = new Quantity("speed", true);
    public static final Quantity TIME = cost("time per operation");
    /** The bytes that an operation allocates. */
    public static final Quantity ALLOCATION = cost("allocation");

    /** Returns a quantity of which less is better. */
    public static Quantity cost(String name) {
        return new Quantity(name, false);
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
