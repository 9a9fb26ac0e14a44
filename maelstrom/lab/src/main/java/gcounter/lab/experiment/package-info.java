/**
 * The parts that {@code bench run}, {@code bench calibrate} and {@code maelstrom sweep} share. {@link Rounds} measures
 * variants in turn until the stopping rule is met, and an {@link Explanation} says why they differ. Main thread. The
 * package does not know how a variant is measured.
 */
package gcounter.lab.experiment;
