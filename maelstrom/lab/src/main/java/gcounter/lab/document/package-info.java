/**
 * Self-contained HTML pages with their tables. It runs on the one thread that makes a report; nothing is shared. It
 * knows numbers, names and colours, and nothing of tests, nodes or benchmarks.
 */
package gcounter.lab.document;
