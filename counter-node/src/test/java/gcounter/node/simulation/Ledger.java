package gcounter.node.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Follows requests and replies. The deltas are powers of four, so a value shows which adds it includes, and how often.
 * A set of adds is the sum of their deltas. The checks by name:
 *
 * <ul>
 * <li>{@code doubled}: a read includes an add twice, or one that nobody has requested.
 * <li>{@code lost}: a read lacks an add that its process has acknowledged or shown. Or a fresh read lacks one that any
 *     process had acknowledged or shown before that read began.
 * </ul>
 */
final class Ledger {
    private static final int MOST_ADDS = 30;

    private final Consumer<String> onViolation;
    /** The delta of each add, by message id. */
    private final Map<Long, Long> deltas = new HashMap<>();
    /** The adds that each read has to include, by message id. */
    private final Map<Long, Long> floors = new HashMap<>();
    /** The adds that each process has acknowledged or shown. */
    private final Map<PausableProcess, Long> confirmed = new HashMap<>();
    private long confirmedByAny;
    private long requested;
    private long messageId;

    Ledger(Consumer<String> onViolation) {
        this.onViolation = onViolation;
    }

    /** Returns a delta that no add has had; 0 when they have run out. */
    long newDelta() {
        int adds = Long.bitCount(requested);
        long delta = adds < MOST_ADDS ? 1L << 2 * adds : 0;
        requested |= delta;
        return delta;
    }

    /** Notes an add, and returns its message id. */
    long add(long delta) {
        deltas.put(++messageId, delta);
        return messageId;
    }

    /** Notes a read, and returns its message id. */
    long read(PausableProcess process, boolean isFresh) {
        floors.put(++messageId, isFresh ? confirmedByAny : confirmed.getOrDefault(process, 0L));
        return messageId;
    }

    boolean hasValue(long read) {
        return !floors.containsKey(read);
    }

    void onReply(PausableProcess process, JsonNode body) {
        long id = body.get("in_reply_to").longValue();
        switch (body.get("type").stringValue()) {
            case "add_ok" -> confirm(process, deltas.get(id));
            case "read_ok" -> onValue(process, body.get("value").longValue(), floors.remove(id));
            default -> { /* an error promises nothing */ }
        }
    }

    private void onValue(PausableProcess process, long value, long floor) {
        String read = process.name + " reads " + value;
        if ((value & ~requested) != 0) {
            onViolation.accept("doubled: " + read + ", and all adds are " + requested);
        } else if ((floor & ~value) != 0) {
            onViolation.accept("lost: " + read + ", which lacks " + (floor & ~value));
        }
        confirm(process, value);
    }

    private void confirm(PausableProcess process, long adds) {
        confirmed.merge(process, adds, (before, more) -> before | more);
        confirmedByAny |= adds;
    }
}
