/**
 * Reads results in JMH's JSON, and reports on them: {@code BenchReport} for one run, {@code Regressions} for two.
 * One thread, after the run.
 * Knows JMH's file format and the names of the benchmarks, and runs nothing.
 */
package gcounter.bench.report;
