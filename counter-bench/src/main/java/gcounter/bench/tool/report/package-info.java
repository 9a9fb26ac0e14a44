/** Turns JMH's results into a {@link BenchReport}, which is the same for one run and for two. Main thread. */
package gcounter.bench.tool.report;
