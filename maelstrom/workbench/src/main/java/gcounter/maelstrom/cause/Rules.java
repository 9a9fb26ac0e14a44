package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches the journal for proof of a known mistake. A node may have several, so only evidence on the symptom that the
 * verdict names counts. A rule finds nothing if other messages would explain the symptom as well.
 *
 * <p>The rules link each reply to its request by {@code in_reply_to}. They don't know the format of the nodes' own
 * messages. So they test whether the whole numbers in a message or a stored value behave like deltas or totals. They
 * don't look into encoded strings, or follow values in lww-kv. Only the built-in seq-kv marks its stale answers.
 */
record Rules(TestResults results, Trace trace) {
    /** Damage in the store comes first, because it makes a read wrong however the node reads. */
    private static final List<ReadRule> OF_LOW_READS = List.of(EarlyAck::ofWrite, FailedCas::find, Overwrite::find,
            StaleAnswer::find, StaleAnswer::passedOn, UnreachablePeer::find, Restart::find, LateGossip::find,
            LostGossip::find, EarlyAck::inMemory);
    private static final List<ReadRule> OF_HIGH_READS =
            List.of(ErrorButApplied::find, AppliedTwice::inStore, AppliedTwice::atPeer);
    private static final int MAX_FAILURES = 20;

    @FunctionalInterface
    private interface ReadRule {
        Optional<Cause> find(Trace trace, WrongRead read);
    }

    Optional<Cause> explain(Symptom symptom) {
        if (results.nodes().noLongerHeard() != null && symptom.kind() != Symptom.Kind.CRASH) {
            return SecondReply.toInit(trace);
        }
        if (!trace.showsWhoSentWhat()) {
            return Optional.empty();
        }
        return switch (symptom.kind()) {
            case CRASH -> Crash.find(trace, symptom.end());
            case REJECTED_REPLY -> ofRejectedReply(symptom);
            case FAILED_OPERATION -> ofFailure(firstFailure(symptom));
        };
    }

    /** If all operations failed, the symptom is the first add. An earlier read may hold the proof. */
    private ClientCall firstFailure(Symptom symptom) {
        return results.stats().okCount() == 0 ? trace.call(0) : symptom.call();
    }

    private Optional<Cause> ofRejectedReply(Symptom symptom) {
        List<WrongRead> named = WrongRead.named(trace);
        if (!named.isEmpty()) {
            return Cause.first(named.stream().filter(read -> read.call().isAcknowledged()).map(this::ofRead));
        }
        return switch (results.workload().firstBroken().orElseThrow()) {
            case SECOND_REPLIES -> SecondReply.find(trace);
            case LATE_REPLIES -> ofFailure(symptom.call());
            default -> Optional.empty();
        };
    }

    private Optional<Cause> ofRead(WrongRead read) {
        List<ReadRule> rules = read.isLow() ? OF_LOW_READS : OF_HIGH_READS;
        return Cause.first(rules.stream().map(rule -> rule.find(trace, read))).map(cause -> cause.about(read.call()));
    }

    /** A key that stops the nodes explains most. It may show only in later operations, if the first held the lock. */
    private Optional<Cause> ofFailure(ClientCall first) {
        if (first.request() == null) {
            return Optional.empty();
        }
        Stream<ClientCall> failures = trace.calls().stream().skip(first.row())
                .filter(call -> call.outcome() != Outcome.OK).limit(MAX_FAILURES);
        return Cause.first(failures.map(call -> StuckKey.find(trace, call))).or(() -> NoTimeout.find(trace, first));
    }
}
