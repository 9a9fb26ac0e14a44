/**
 * The report on a test, and the comparison of two stored tests. {@code ResultFigure} lists the figures that tables and
 * pages show. The report is written after the test, on its thread.
 */
package gcounter.maelstrom.report;
