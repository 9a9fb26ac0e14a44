/**
 * The parts that {@code bench run}, {@code bench calibrate} and {@code maelstrom sweep} share. {@link Rounds} measures
 * variants in turn until the stopping rule is met. An {@link Answer} says whether they differ and by how much,
 * and an {@link Explanation} says why. Main thread. The package does not know how a variant is measured.
 */
package gcounter.bench.experiment;
