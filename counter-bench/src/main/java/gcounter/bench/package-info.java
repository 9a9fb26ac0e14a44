/**
 * Everything that compares: benchmarks, baselines, sweeps, their statistics and their reports. This module depends on
 * the node and the workbench, and neither depends on it.
 */
package gcounter.bench;
