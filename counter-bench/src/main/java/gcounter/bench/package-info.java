/**
 * The JMH benchmarks and their mutex baselines, with a package for each question. This package has what they share; any
 * thread may use it. The packages below {@code tool} run the benchmarks and read their results.
 *
 * <p>The module's README has the baselines, and the steps for adding a benchmark.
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
 *
 * <p>These packages run the benchmarks. Each uses only those above it in the list, which names the types to read first:
 *
 * <ol>
 * <li>{@code tool.catalog}: {@code Catalog}, {@code Questions}, {@code PictureRow}
 * <li>{@code tool.results}: {@code Score}, {@code Axes}, {@code ComparedResults}
 * <li>{@code tool.report}: {@code BenchReport}
 * <li>{@code tool.runner}: {@code BenchmarkRun}, {@code BenchmarkGroup}
 * <li>{@code tool.readme}: {@code FigureTable}
 * <li>{@code cli}: {@code Bench}
 * </ol>
 *
 * <p>A comparison of JMH's results takes four steps:
 *
 * <ol>
 * <li>{@code JmhFile} reads each entry of the file as a {@code Score}.
 * <li>{@code Axes} chooses what is compared, such as the values of one parameter. Each {@code Pair} then has two scores
 *     that differ only in that value.
 * <li>{@code QualityGate} judges each pair, and {@code Findings.outcome()} gives the exit status.
 * <li>{@code ComparisonReport} and {@code BenchReport} write the report.
 * </ol>
 */
package gcounter.bench;
