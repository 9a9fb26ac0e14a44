/**
 * The simulated network: messages, their parser, latency, network faults, and the records of what was sent. Each reader
 * and writer thread has its own parser or buffer. Everything else runs on the conductor's thread.
 */
package gcounter.maelstrom.cluster.net;
