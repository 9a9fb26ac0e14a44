package gcounter.bench.addpath;

import gcounter.bench.BadParameterException;
import gcounter.node.wire.Client;

/**
 * The flusher's work for each add. The compiler inlines it into the loop of each path, and may treat those loops
 * differently. So trust an order of the paths only if both sinks show it. Flusher's thread only.
 */
interface AddSink {
    void onAdd(Client client, long messageId, long readAt);

    /** Ends a turn of the flusher. */
    default void endTurn() {}

    static AddSink named(String name) {
        return switch (name) {
            case "", "replies" -> new ReplySink();
            case "checksum" -> new ChecksumSink();
            default -> throw new BadParameterException("-p sink takes replies or checksum, not \"" + name + '"');
        };
    }
}
