/**
 * Maelstrom's messages, their parser, and the names of their senders. Each thread that reads or writes messages has its
 * own parser or buffer.
 */
package gcounter.services.message;
