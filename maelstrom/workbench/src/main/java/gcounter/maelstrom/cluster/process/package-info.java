/**
 * Runs the nodes as processes: starts, pauses and kills them, serves their pipes, and measures their CPU time. Each
 * process has one thread for stdin and one for stdout, so the conductor never blocks on a pipe. The package parses
 * messages, but does not interpret them.
 */
package gcounter.maelstrom.cluster.process;
