/**
 * Finds the cause of a verdict, with the messages that show it. Start reading at {@code Diagnosis}, which lists one
 * class for each kind of evidence. They search a {@code Trace}, and know the formats of clients and stores, but not
 * those of the nodes' own messages. One thread runs them, after a test that is not valid.
 */
package gcounter.maelstrom.cause;
