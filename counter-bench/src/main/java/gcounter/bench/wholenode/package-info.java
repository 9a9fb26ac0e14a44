/**
 * Benchmarks of whole nodes as processes: warm, cold and idle, with a fast or a slow store. JMH's thread acts as the
 * clients. The package knows the nodes only by their launchers.
 */
package gcounter.bench.wholenode;
