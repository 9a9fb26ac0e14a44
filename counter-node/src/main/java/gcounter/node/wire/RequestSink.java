package gcounter.node.wire;

/** Receives the adds and reads that a parser has found. Called by one handler. */
public interface RequestSink {
    /** @param delta 0 or more */
    void add(Client client, long messageId, long delta);

    void read(Client client, long messageId);
}
