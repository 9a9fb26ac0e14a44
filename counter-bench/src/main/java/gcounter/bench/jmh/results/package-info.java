/**
 * Stored results: reads and writes JMH's JSON, and decides which scores are pooled and which are compared. Main
 * thread. The package runs nothing and draws nothing.
 */
package gcounter.bench.jmh.results;
