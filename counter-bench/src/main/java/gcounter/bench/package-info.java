/**
 * The JMH benchmarks and their mutex baselines, with a package for each question. This package has what they share; any
 * thread may use it. The packages below {@code jmh} run the benchmarks and read their results.
 *
 * <p>A new benchmark should read the node's constants through {@link NodeConstants}. {@code bench full} runs it only
 * if {@code FigureTable} selects it.
 *
 * <p>The package {@code gcounter.lab.comparison} defines the terms of a comparison. The benchmarks add these:
 *
 * <ul>
 * <li>A <em>trial</em> is what JMH runs to get one measurement: a benchmark with its parameters and a variant.
 * <li>A <em>foreign</em> benchmark belongs to another project.
 * <li>A <em>baseline</em> is another implementation that the product is compared with. A loss to a baseline does not
 *     fail the gate.
 * <li>A <em>question</em> is a section of the report on baselines. Its <em>headlines</em> are the cases that get
 *     extra rounds first.
 * </ul>
 */
package gcounter.bench;
