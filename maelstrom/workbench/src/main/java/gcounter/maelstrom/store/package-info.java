/**
 * The files of a test in {@code store/}: results, history, messages and logs. They are written after the test, on its
 * thread. {@code StoredResults} reads those of all releases.
 */
package gcounter.maelstrom.store;
