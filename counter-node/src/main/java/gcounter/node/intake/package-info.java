/**
 * Where handlers and flusher meet: the queue, the lanes, the local delta, and the doorbell that wakes the flusher.
 * The package {@link gcounter.node} explains the threads, and which write pairs with which read.
 */
package gcounter.node.intake;
