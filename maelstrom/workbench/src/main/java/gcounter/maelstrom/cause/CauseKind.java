package gcounter.maelstrom.cause;

import java.util.Locale;

/** The kinds of cause. {@code verdicts.md} describes each. */
public enum CauseKind {
    STALE_ANSWER,
    FAILED_CAS,
    EARLY_ACK,
    OVERWRITE,
    APPLIED_TWICE,
    ERROR_BUT_APPLIED,
    LATE_GOSSIP,
    LOST_GOSSIP,
    UNREACHABLE_PEER,
    RESTART,
    NO_TIMEOUT,
    STUCK_KEY,
    CRASH_ON_DUPLICATE,
    SECOND_REPLY,
    AFTER_FAULT,
    UNKNOWN;

    /** The name in the results and in the manual. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
