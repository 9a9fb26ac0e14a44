package gcounter.node.exploration;

/**
 * A message to seq-kv.
 *
 * @param number    from 0
 * @param process   the sender
 * @param messageId its id, or 0
 * @param kind      the operation
 * @param key       the number of the key
 * @param from      the number of the value that a CAS expects
 * @param to        the number of the value that a CAS or a write sets
 * @param create    whether a CAS may create the key
 * @param late      the number of the same call without an id, which stands for all such calls that nobody waits for
 */
record SentCall(int number, int process, long messageId, Kind kind, int key, int from, int to, boolean create,
        int late) {
    /** The operations by their names in messages. */
    enum Kind { read, write, cas }
}
