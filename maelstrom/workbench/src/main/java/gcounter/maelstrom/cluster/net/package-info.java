/**
 * The simulated network: latency, network faults, and the records of what was sent. It runs on the conductor's thread.
 */
package gcounter.maelstrom.cluster.net;
