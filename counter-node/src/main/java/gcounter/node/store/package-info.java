/**
 * The conversation with seq-kv: calls that are repeated until answered, this node's slots, and look-ups of the others.
 * Used by the flusher. Every operation here tolerates being executed twice, late, or not at all.
 */
package gcounter.node.store;
