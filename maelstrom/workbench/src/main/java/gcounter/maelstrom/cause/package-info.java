/**
 * Shows the facts of a test that went wrong, and its cause if the messages prove one. Start reading at
 * {@code Diagnosis}. Everything here runs on one thread, after the test. Times are microseconds since the test began.
 */
package gcounter.maelstrom.cause;
