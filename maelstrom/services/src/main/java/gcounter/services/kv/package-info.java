/**
 * Maelstrom's services {@code seq-kv}, {@code lin-kv}, {@code lww-kv} and {@code lin-tso}, with the same consistency
 * and the same quirks. They run on the caller's thread, one request at a time, and know nothing of the network.
 */
package gcounter.services.kv;
