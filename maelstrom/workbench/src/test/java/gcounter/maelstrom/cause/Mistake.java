package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableSet;
import gcounter.maelstrom.cluster.fault.FaultKind;

/** The mistakes of {@link WrongNode}, each with its cause and the faults that expose it. */
public enum Mistake {
    NO_BARRIER(Design.SHARED_KEY, "stale-answer", "stale: the newest value is"),
    CAS_AS_BARRIER(Design.SHARED_KEY, "stale-answer", "a cas that changes nothing"),
    OWN_KEYS_WITHOUT_BARRIER(Design.OWN_KEY, "stale-answer", "stale: the newest value is"),
    ACKNOWLEDGES_FAILED_CAS(Design.SHARED_KEY, "failed-cas", "error 22"),
    WRITES_WITHOUT_CAS(Design.SHARED_KEY, "overwrite", "replaces", FaultKind.KILL),
    RETRIES_APPLIED_CAS(Design.SHARED_KEY, "applied-twice", "applied again", FaultKind.LOSS, FaultKind.DUPLICATE),
    COUNTS_DUPLICATES(Design.DELTAS, "applied-twice", "arrives again", FaultKind.DUPLICATE),
    SENDS_ONCE(Design.DELTAS, "lost-gossip", "blocked by a fault", FaultKind.PARTITION),
    KEEPS_LAST_GOSSIP(Design.GOSSIP, "late-gossip", "arrives later", FaultKind.DUPLICATE),
    COUNTS_SILENCE_AS_ZERO(Design.ASKS_PEERS, "unreachable-peer", "ask", FaultKind.PARTITION, FaultKind.LOSS),
    MEMORY_ONLY(Design.GOSSIP, "restart", "is killed", FaultKind.KILL, FaultKind.PARTITION),
    INIT_WRITES_ZERO(Design.SHARED_KEY, "restart", "write counter 0", FaultKind.KILL),
    WAITS_FOR_EVER(Design.SHARED_KEY, "no-timeout", "never arrived", FaultKind.LOSS),
    CRASHES_ON_SECOND_REPLY(Design.SHARED_KEY, "crash-on-duplicate", "the second reply", FaultKind.DUPLICATE),
    ANSWERS_INIT_TWICE(Design.GOSSIP, "second-reply", "the second reply to init", FaultKind.LOSS),
    /** The faults leave many late, lost and repeated messages that are not to blame. */
    RACE(Design.GOSSIP, "unknown", "is below", FaultKind.PARTITION, FaultKind.LOSS, FaultKind.DUPLICATE),
    /** There are many stale answers, errors and kills that are not to blame. */
    RACE_BEFORE_THE_STORE(Design.SHARED_KEY, "unknown", "read_ok", FaultKind.KILL);

    /** How the nodes share the counter. */
    enum Design { SHARED_KEY, OWN_KEY, GOSSIP, DELTAS, ASKS_PEERS }

    final Design design;
    final String kind;
    final String evidence;
    final ImmutableSet<FaultKind> faults;

    Mistake(Design design, String kind, String evidence, FaultKind... faults) {
        this.design = design;
        this.kind = kind;
        this.evidence = evidence;
        this.faults = ImmutableSet.copyOf(faults);
    }
}
