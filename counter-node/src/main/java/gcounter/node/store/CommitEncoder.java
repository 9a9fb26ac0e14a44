package gcounter.node.store;

import gcounter.node.wire.ByteBuilder;

/** Encodes the CAS of a slot's commits. It is on the hot path, so all but the numbers is encoded once. */
final class CommitEncoder {
    private final ByteBuilder json = new ByteBuilder(256);
    private final byte[] beforeFrom;
    private final byte[] beforeTo;

    CommitEncoder(String key, String token) {
        String start = SlotValue.start(token);
        beforeFrom = ByteBuilder.utf8(CallEncoder.start("cas", key) + ",\"from\":" + start);
        beforeTo = ByteBuilder.utf8(",\"to\":" + start);
    }

    /** Returns what {@link CallEncoder#cas} would. */
    byte[] cas(SlotValue from, SlotValue to) {
        from.appendRest(json.append(beforeFrom));
        return to.appendRest(json.append(beforeTo)).take();
    }
}
