package gcounter.node.flusher;

import gcounter.node.intake.Event;

/**
 * A second writer in this process, with its own entry of the counter and its own slot. The flusher passes adds with
 * keys to the extension, and lets the extension commit in each turn. {@code KeyedAdds} is the implementation that
 * serves {@code Submitter.addOnce}.
 */
public interface Extension {
    /** For a node without adds with keys. */
    Extension NONE = new NoExtension();

    /** Adds its entries to the replica's counter. Called at init, and for each later generation of the store. */
    void attach(Replica replica);

    /**
     * Claims its slot, after the node has claimed its own. It then has to confirm the main slot with {@link
     * Replica#unlessFenced}, because it may have taken its slot from a successor.
     */
    void claim(Runnable done);

    void accept(Event.KeyedAdd add);

    /** Starts a commit if one is due, and returns how many it started. Called once the node is ready. */
    int start();

    /** How many of its adds wait for their reply. */
    int waiting();

    /** How many adds it has taken. */
    long adds();

    /** How many commits it has started. */
    long commits();
}
