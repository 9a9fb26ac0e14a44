/**
 * The commands of {@code counter-bench/bench}: they select benchmarks, run JMH's forks and store the results.
 * Main thread.
 */
package gcounter.bench.suite;
