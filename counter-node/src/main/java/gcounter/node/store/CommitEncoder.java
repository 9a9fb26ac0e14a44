package gcounter.node.store;

import gcounter.node.wire.ByteBuilder;

/** Encodes the CAS of a slot's commits. It is on the hot path, so all but the numbers is encoded once. */
final class CommitEncoder {
    private final ByteBuilder json = new ByteBuilder(256);
    private final byte[] beforeFrom;
    private final byte[] beforeTo;

    CommitEncoder(Owner owner, String key) {
        String start = SlotValue.start(owner, key);
        beforeFrom = ByteBuilder.utf8("{\"type\":\"cas\",\"key\":" + key + ",\"from\":" + start);
        beforeTo = ByteBuilder.utf8(",\"to\":" + start);
    }

    /** The start of the body, as {@link SeqKv#cas} would write it. */
    byte[] cas(SlotValue from, SlotValue to) {
        from.appendRest(json.append(beforeFrom));
        return to.appendRest(json.append(beforeTo)).take();
    }
}
