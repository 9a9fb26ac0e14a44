/**
 * The conversation with seq-kv: calls that are repeated until answered, this node's slots, and look-ups of the others.
 * Every operation here tolerates being executed twice, late, or not at all. "Flusher" in a comment means that only the
 * thread that runs the flusher may use the class.
 *
 * <p>A node keeps its total in its main {@link gcounter.node.store.Slot}. On a slow store, it also uses extra slots.
 * For those, start with {@link gcounter.node.store.ExtraSlots}.
 */
package gcounter.node.store;
