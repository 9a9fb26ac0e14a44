package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableSet;
import gcounter.maelstrom.cluster.fault.FaultKind;

/** The mistakes of {@link ModelNode}, each with its cause and the faults that expose it. */
public enum Mistake {
    NO_BARRIER(Design.SHARED_KEY, CauseKind.STALE_ANSWER, "stale: the newest value is"),
    CAS_AS_BARRIER(Design.SHARED_KEY, CauseKind.STALE_ANSWER, "a cas that changes nothing"),
    OWN_KEYS_WITHOUT_BARRIER(Design.OWN_KEY, CauseKind.STALE_ANSWER, "stale: the newest value is"),
    ACKNOWLEDGES_FAILED_CAS(Design.SHARED_KEY, CauseKind.FAILED_CAS, "error 22"),
    WRITES_WITHOUT_CAS(Design.SHARED_KEY, CauseKind.OVERWRITE, "replaces", FaultKind.KILL),
    RETRIES_APPLIED_CAS(Design.SHARED_KEY, CauseKind.APPLIED_TWICE, "applied again",
            FaultKind.LOSS, FaultKind.DUPLICATE),
    COUNTS_DUPLICATES(Design.DELTAS, CauseKind.APPLIED_TWICE, "arrives again", FaultKind.DUPLICATE),
    SENDS_ONCE(Design.DELTAS, CauseKind.LOST_GOSSIP, "--nemesis partition", FaultKind.PARTITION),
    KEEPS_LAST_GOSSIP(Design.GOSSIP, CauseKind.LATE_GOSSIP, "arrives later", FaultKind.DUPLICATE),
    COUNTS_SILENCE_AS_ZERO(Design.ASKS_PEERS, CauseKind.UNREACHABLE_PEER, "ask", FaultKind.PARTITION, FaultKind.LOSS),
    MEMORY_ONLY(Design.GOSSIP, CauseKind.RESTART, "is killed", FaultKind.KILL, FaultKind.PARTITION),
    INIT_WRITES_ZERO(Design.SHARED_KEY, CauseKind.RESTART, "write counter 0", FaultKind.KILL),
    WAITS_FOR_EVER(Design.SHARED_KEY, CauseKind.NO_TIMEOUT, "--nemesis loss", FaultKind.LOSS),
    CRASHES_ON_SECOND_REPLY(Design.SHARED_KEY, CauseKind.CRASH_ON_DUPLICATE, "the second reply", FaultKind.DUPLICATE),
    ACKNOWLEDGES_EARLY(Design.OWN_TOTAL, CauseKind.EARLY_ACK, "its next write is applied"),
    PASSES_ON_FIRST_ERROR(Design.SHARED_KEY, CauseKind.ERROR_BUT_APPLIED, "says that nothing was added"),
    REJECTS_AFTER_ADDING(Design.GOSSIP, CauseKind.ERROR_BUT_APPLIED, "error 11", FaultKind.PARTITION),
    RESENDS_OLD_TOTAL(Design.GOSSIP, CauseKind.LATE_GOSSIP, "arrives later", FaultKind.PARTITION),
    LOCK_WITHOUT_OWNER(Design.LOCK, CauseKind.STUCK_KEY, "the key lock", FaultKind.DUPLICATE),
    LOCK_WITHOUT_LEASE(Design.LOCK, CauseKind.STUCK_KEY, "is killed", FaultKind.KILL),
    /** Other nodes lose requests too, but each of those blocks only one operation. */
    LOCK_WITHOUT_TIMEOUT(Design.LOCK, CauseKind.STUCK_KEY, "--nemesis loss", FaultKind.LOSS),
    /** Its reads fetch the sum of all keys from one more key, which does not grow by the deltas. */
    SUM_WITHOUT_BARRIER(Design.OWN_KEY, CauseKind.STALE_ANSWER, "stale: the newest value is"),
    STORES_BUT_NEVER_LOADS(Design.GOSSIP, CauseKind.RESTART, "recover the counter's value", FaultKind.KILL,
            FaultKind.PARTITION),
    INIT_PASSES_ON_ERROR(Design.SHARED_KEY, CauseKind.AFTER_FAULT, "is killed", FaultKind.KILL),
    CRASHES_ON_TIMEOUT(Design.SHARED_KEY, CauseKind.AFTER_FAULT, "--nemesis loss", FaultKind.LOSS),
    FALLS_SILENT_ON_ERROR(Design.SHARED_KEY, CauseKind.UNKNOWN, "gives up"),
    ANSWERS_INIT_TWICE(Design.GOSSIP, CauseKind.SECOND_REPLY, "the second reply to init", FaultKind.LOSS),
    APPLIES_AFTER_ACKNOWLEDGING(Design.GOSSIP, CauseKind.EARLY_ACK, "before its reads included it"),
    BUFFERS_IN_MEMORY(Design.WRITE_BEHIND, CauseKind.RESTART, "is killed", FaultKind.KILL),
    FLUSHES_WITHOUT_TIMEOUT(Design.WRITE_BEHIND, CauseKind.AFTER_FAULT, "--nemesis loss", FaultKind.LOSS),
    FLUSHES_RARELY(Design.WRITE_BEHIND, CauseKind.UNKNOWN, "--recovery-time 10"),
    WAITS_WHILE_IT_POLLS(Design.POLLED_KEYS, CauseKind.NO_TIMEOUT, "--nemesis loss", FaultKind.LOSS),
    /** Its retry looks like a poll. */
    FORGETS_CLIENT_AFTER_RETRY(Design.POLLED_KEYS, CauseKind.AFTER_FAULT, "--nemesis loss", FaultKind.LOSS),
    /** The faults leave many late, lost and repeated messages that are not to blame. */
    RACE(Design.GOSSIP, CauseKind.UNKNOWN, "is below", FaultKind.PARTITION, FaultKind.LOSS, FaultKind.DUPLICATE),
    /** There are many stale answers, errors and kills that are not to blame. */
    RACE_BEFORE_THE_STORE(Design.SHARED_KEY, CauseKind.UNKNOWN, "read_ok", FaultKind.KILL);

    final Design design;
    final CauseKind kind;
    final String evidence;
    final ImmutableSet<FaultKind> faults;

    Mistake(Design design, CauseKind kind, String evidence, FaultKind... faults) {
        this.design = design;
        this.kind = kind;
        this.evidence = evidence;
        this.faults = ImmutableSet.copyOf(faults);
    }

    /** Whether the messages often don't show it: the sum also lags, and a key that nobody reads may be anything. */
    boolean isOftenHidden() {
        return this == SUM_WITHOUT_BARRIER || this == STORES_BUT_NEVER_LOADS;
    }

    boolean needsConcurrency() {
        return this == RACE || this == RACE_BEFORE_THE_STORE;
    }

    /** Whether it only makes operations fail, which takes {@code --availability total} to notice. */
    boolean costsAvailability() {
        return kind == CauseKind.NO_TIMEOUT || this == FALLS_SILENT_ON_ERROR || this == FORGETS_CLIENT_AFTER_RETRY
                || this == FLUSHES_WITHOUT_TIMEOUT;
    }
}
