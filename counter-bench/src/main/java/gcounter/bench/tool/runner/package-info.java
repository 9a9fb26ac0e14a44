/**
 * Runs an experiment with JMH, one fork at a time, and stores each result at once. Main thread.
 */
package gcounter.bench.tool.runner;
