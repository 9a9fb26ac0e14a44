/**
 * The command {@code maelstrom sweep}: runs many short tests to compare whole clusters, or to find how much load they
 * carry. Main thread; each test is a process of its own. The package knows only the flags and results of tests.
 */
package gcounter.bench.sweep;
