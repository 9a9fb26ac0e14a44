/**
 * The statistics of an experiment: contenders run in turn, in rounds, and are compared within each round, because the
 * speed of a machine drifts from minute to minute.
 * Any thread; all classes are immutable.
 * It knows numbers only, and nothing of what was measured.
 */
package gcounter.bench.experiment;
