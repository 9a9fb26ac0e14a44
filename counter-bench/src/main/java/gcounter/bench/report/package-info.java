/**
 * Presents results as text and as HTML: {@link BenchReport} for one run, {@link RegressionReport} for two. Main
 * thread.
 */
package gcounter.bench.report;
