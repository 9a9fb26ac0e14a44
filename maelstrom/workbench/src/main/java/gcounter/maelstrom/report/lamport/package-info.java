/**
 * Draws a test's messages as Lamport's space-time diagrams. It runs on one thread after the test, for the report and
 * for {@code maelstrom lamport}.
 */
package gcounter.maelstrom.report.lamport;
