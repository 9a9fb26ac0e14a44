/**
 * The one way from measurements to a verdict. An {@link Axis} sorts them into {@link Case}s, and a case has a
 * {@link Pair} for each variant. The {@link QualityGate} makes a {@link Comparison} for each figure of a pair, and
 * judges all of them together. Its {@link Findings} have the exit status. Any thread. The package does not know how
 * anything was measured.
 */
package gcounter.lab.comparison;
