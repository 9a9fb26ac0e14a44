package gcounter.maelstrom.cause.trace;

/** The arrival of a message at its receiver. A duplicated message has two. */
public record Delivery(long time, Packet packet) {
}
