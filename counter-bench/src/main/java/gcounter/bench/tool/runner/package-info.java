/**
 * Runs an experiment with JMH, and stores each result at once. Only one fork runs at any time: the forks of a round
 * either follow each other, or alternate as {@code AlternatingRound} describes. Main thread.
 */
package gcounter.bench.tool.runner;
