/** Maelstrom's messages, and the names of their senders. Each thread that writes messages has its own buffer. */
package gcounter.maelstrom.cluster.net;
