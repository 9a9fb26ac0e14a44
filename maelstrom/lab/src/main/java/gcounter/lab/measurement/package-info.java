/**
 * The values that the laboratory compares. A {@link Measurement} has {@link Figure}s and {@link Coordinates}. Any
 * thread. The package does not know how anything was measured.
 */
package gcounter.lab.measurement;
