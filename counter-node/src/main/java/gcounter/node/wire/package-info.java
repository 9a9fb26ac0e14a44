/**
 * Bytes: lines in, messages out, and the scanner for the messages of the hot path.
 * In a flood, {@code ShapeScanner} and {@code ReplyEncoder} do the same eight bytes at a time.
 * A handler owns the framer and the scanner, the flusher owns the outbox.
 * Knows JSON and Maelstrom's messages, but not counters.
 */
package gcounter.node.wire;
