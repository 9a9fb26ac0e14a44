/**
 * The statistics: a {@link Ratio} with its interval, from the rounds of one run or from two runs, and the rule that
 * ends the rounds. Any thread. The package knows neither benchmarks nor files.
 */
package gcounter.lab.stats;
