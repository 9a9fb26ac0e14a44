/**
 * The pages of {@code maelstrom serve}: the list of tests, live and finished tests, comparisons, and forms that start a
 * test. Start reading at {@code WebServer}. Each request has its own thread. The package knows tests, sweeps and
 * benchmarks only by their files.
 */
package gcounter.maelstrom.web;
