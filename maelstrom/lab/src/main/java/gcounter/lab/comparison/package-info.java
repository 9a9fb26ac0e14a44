/**
 * A {@link Comparison} is one figure of two variants, with its ratio and its sentence. An {@link Answer} has all
 * comparisons of one variant. Any thread. The package does not know how a variant is measured.
 */
package gcounter.lab.comparison;
