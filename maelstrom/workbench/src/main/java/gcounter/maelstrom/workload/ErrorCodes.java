package gcounter.maelstrom.workload;

import java.util.Map;
import java.util.Set;

/**
 * All of Maelstrom's error codes, because the workbench judges any node. Our node's {@code ErrorCode} has only those
 * that it uses. Stateless.
 */
public final class ErrorCodes {
    private static final int TEMPORARILY_UNAVAILABLE = 11;
    private static final int ABORT = 14;
    private static final Set<Long> DEFINITE = Set.of(1L, 10L, 11L, 12L, 14L, 20L, 21L, 22L, 30L);
    private static final Map<Long, String> NAMES = Map.ofEntries(Map.entry(0L, "timeout"),
            Map.entry(1L, "node-not-found"), Map.entry(10L, "not-supported"),
            Map.entry(11L, "temporarily-unavailable"), Map.entry(12L, "malformed-request"), Map.entry(13L, "crash"),
            Map.entry(14L, "abort"), Map.entry(20L, "key-does-not-exist"), Map.entry(21L, "key-already-exists"),
            Map.entry(22L, "precondition-failed"), Map.entry(30L, "txn-conflict"));

    private ErrorCodes() {
    }

    /** Maelstrom's name for a code; "unknown" where it has none. */
    public static String name(long code) {
        return NAMES.getOrDefault(code, "unknown");
    }

    /** Whether an error with this code says that the operation certainly did not and never will happen. */
    public static boolean isDefinite(long code) {
        return DEFINITE.contains(code);
    }

    /** Whether a retry may succeed after this definite error. */
    static boolean isTemporary(long code) {
        return code == TEMPORARILY_UNAVAILABLE || code == ABORT;
    }
}
