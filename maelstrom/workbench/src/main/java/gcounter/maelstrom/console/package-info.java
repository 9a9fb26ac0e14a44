/**
 * Output while a test runs: lines on stderr, the progress bar, the live file, and a rate-limited log. {@code Progress}
 * has its own thread; the rest runs on the caller's.
 */
package gcounter.maelstrom.console;
