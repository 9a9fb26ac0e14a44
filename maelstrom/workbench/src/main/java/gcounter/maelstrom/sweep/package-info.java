/**
 * Runs many short tests for {@code maelstrom sweep}, to compare whole clusters or to find how much load they carry.
 * Main thread; each test is a process of its own. The package knows only the flags and results of tests.
 */
package gcounter.maelstrom.sweep;
