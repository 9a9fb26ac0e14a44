package gcounter.node.store;

/**
 * A sign that the store went back in time, as it does when it is restored from a snapshot. Immutable.
 *
 * @param slot      the name of a slot of this process
 * @param found     its total in the store; 0 if the store has lost it
 * @param committed the larger total that this process has committed to it
 */
public record Rollback(String slot, long found, long committed) {}
