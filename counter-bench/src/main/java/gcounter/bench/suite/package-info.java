/**
 * The commands of {@code counter-bench/bench}: they select benchmarks, run JMH's forks and store the results.
 * Main thread. The package uses JMH and the report, and knows the benchmarks by name only.
 */
package gcounter.bench.suite;
