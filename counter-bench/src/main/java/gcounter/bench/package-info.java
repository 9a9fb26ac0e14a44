/**
 * The JMH benchmarks and their mutex baselines, with a package for each question. This package has what they share; any
 * thread may use it. The packages below {@code jmh} run the benchmarks and read their results.
 */
package gcounter.bench;
