/** The contract between the flusher and the parts that need a turn at a certain time. Used by the flusher. */
package gcounter.node.timer;
