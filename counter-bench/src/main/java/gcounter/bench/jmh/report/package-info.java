/** Turns JMH's results into reports: {@link BenchReport} for one run, {@link RegressionReport} for two. Main thread. */
package gcounter.bench.jmh.report;
