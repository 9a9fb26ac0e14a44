/**
 * The counter as a state-based CRDT, and the gossip that spreads it.
 * Used by the flusher.
 * Independent of seq-kv, requests and clients.
 */
package gcounter.node.crdt;
