/**
 * A test's journal, indexed for the search for a cause: messages with their replies, operations with their messages,
 * and the changes in the stores. Times are microseconds since the test began. One thread, after the test.
 */
package gcounter.maelstrom.cause.trace;
