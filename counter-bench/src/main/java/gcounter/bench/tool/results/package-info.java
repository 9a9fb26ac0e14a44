/**
 * Stored results: reads and writes JMH's JSON, and decides which scores are pooled and which are compared. Main
 * thread. The package runs nothing and draws nothing.
 *
 * <p>Each field of a JMH result has one of three roles. Two results are pooled only if their keys and their conditions
 * are equal.
 *
 * <ul>
 * <li>The <em>key</em> ({@code ResultKey}) is the benchmark with its package, the mode, the threads and the
 *     parameters. Results with different keys measure different things.
 * <li>The <em>figures</em> are the primary and the secondary metrics. They are converted to one unit, and compared.
 * <li>The <em>conditions</em> ({@link JmhConditions}) are the JVM, its options, JMH's version, the settings of the
 *     iterations, any unknown field, and whether a node was pinned to processors. Results with different conditions
 *     get separate rows, and a comparison names the difference.
 * </ul>
 */
package gcounter.bench.tool.results;
