package gcounter.bench.addpath;

import gcounter.node.wire.Client;

/** The least work that reads every column, so that the flusher does not hide what the handlers pay. */
final class ChecksumSink implements AddSink {
    /** Keeps the compiler from dropping the loads. */
    long checksum;

    /** It makes no call, not even to {@code hashCode}, because a call forces a loop's variables onto the stack. */
    @Override
    public void onAdd(Client client, long messageId, long readAt) {
        checksum += client.name().length() + messageId + readAt;
    }
}
