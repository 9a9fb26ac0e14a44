package gcounter.node.store;

import java.util.function.Consumer;

/**
 * Merges the totals in the store into the counter. A {@link Survey} reads the slots one by one, and a
 * {@link SlotListing} reads all at once where the store can list its keys.
 */
public interface SlotReader {
    /**
     * Merges the present or a later total of every slot, then runs {@code done}. If another process has claimed this
     * node's slot, this one is fenced and {@code done} never runs.
     */
    void readAll(Runnable done);

    /** Does the same for the other entries of the counter. This process must have changed the store just before. */
    void readOthers(Runnable done);

    /**
     * Merges the totals of one peer or more, however stale, and reports whether they were news. Repeated look-ups reach
     * every peer, and the extra slots of a peer that has died. Silent if there are no others.
     */
    void lookUp(Consumer<Boolean> onAnswer);
}
