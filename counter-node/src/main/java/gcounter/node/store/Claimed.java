package gcounter.node.store;

/**
 * The outcome of a {@link Claim} in a new generation of the store. Immutable.
 *
 * @param found      the total that the slot held; 0 if there was none
 * @param remembered the total that this process had in the generation before
 * @param written    the total that the slot holds now
 */
public record Claimed(String slot, long found, long remembered, long written) {}
