/** The time of a turn, and the contract for the parts that need a turn at a certain time. Used by the flusher. */
package gcounter.node.timer;
