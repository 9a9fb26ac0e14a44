/**
 * The commands of {@code counter-bench/bench}: their flags, their output and their exit statuses. Main thread.
 */
package gcounter.bench.cli;
