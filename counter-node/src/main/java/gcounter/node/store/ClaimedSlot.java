package gcounter.node.store;

/** A slot of this process, which can write it again if the store goes back in time. */
public interface ClaimedSlot {
    /** Its name in the store. */
    String name();

    /** The largest total that the store has confirmed for it. */
    long committedTotal();

    /** Writes that total again. Does nothing during a commit, which has the same effect. */
    void rewrite();
}
