/**
 * The conversation with seq-kv: calls that are repeated until answered, this node's slots, and look-ups of the others.
 * Used by the flusher. Every operation here tolerates being executed twice, late, or not at all.
 *
 * <p>A node keeps its total in its main {@link gcounter.node.store.Slot}. On a slow store, it also uses extra slots.
 * For those, start with {@link gcounter.node.store.FurtherSlots}.
 */
package gcounter.node.store;
