/**
 * Writes and reads the files of a test: results, history, logs and the report. It also compares two stored tests.
 * {@code Figure} lists the figures that tables and pages show. The files are written after the test, on its thread.
 */
package gcounter.maelstrom.report;
