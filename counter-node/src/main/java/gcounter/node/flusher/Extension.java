package gcounter.node.flusher;

import gcounter.node.intake.Event;

/**
 * A second writer in this process, with its own entry of the counter and its own slot. The flusher passes adds with
 * keys to it, and lets it commit in each turn. The daemon has one. The defaults suit a node without such adds.
 */
public interface Extension {
    Extension NONE = new Extension() { };

    /** Adds its entries to the replica's counter. Called at init, and for each later generation of the store. */
    default void attach(Replica replica) {}

    /**
     * Claims its slot, after the node has claimed its own. It then has to confirm the main slot with {@link
     * Replica#unlessFenced}, because it may have taken its slot from a successor.
     */
    default void claim(Runnable done) {
        done.run();
    }

    default void accept(Event.KeyedAdd add) {
        throw new IllegalStateException("adds with keys need a Flusher with an Extension");
    }

    /** Starts a commit if one is due, and returns how many it started. Called once the node is ready. */
    default int start() {
        return 0;
    }

    /** How many of its adds wait for their reply. */
    default int waiting() {
        return 0;
    }

    /** How many adds it has taken. */
    default long adds() {
        return 0;
    }

    /** How many commits it has started. */
    default long commits() {
        return 0;
    }
}
