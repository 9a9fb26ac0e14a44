package gcounter.daemon.server;

import gcounter.node.wire.Client;

/** Receives the reply to a single request. The flusher calls it, so it must not block. */
public interface Exchange extends Client.Patient {
    void addOk();

    void readOk(long value);

    /** @param code one of Maelstrom's error codes */
    void error(int code, String text);
}
