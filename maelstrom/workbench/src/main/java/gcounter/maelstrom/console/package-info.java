/**
 * Output while a test runs: lines on stderr, the progress bar and the live file. {@code Progress} has its own thread;
 * the rest runs on the caller's.
 */
package gcounter.maelstrom.console;
