package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches the journal for the cause of the symptom that a verdict names. A node may have several mistakes, so evidence
 * on another symptom does not count.
 *
 * <p>The search links each reply to its request by {@code in_reply_to}. It does not know the format of the nodes' own
 * messages. So it tests whether the whole numbers in a message or a stored value behave like deltas or totals. It does
 * not look into encoded strings, or follow values in lww-kv. Only the built-in seq-kv marks its stale answers.
 *
 * <p>If the cause of a wrong read is not clear, the result suggests another test:
 * <ul>
 * <li>with a longer journal, if the journal ended before the read;
 * <li>with a longer {@code --recovery-time}, if a final read is low and its node was still catching up;
 * <li>otherwise with {@code --deltas large}, because small deltas fit many explanations.
 * </ul>
 */
public final class Diagnosis {
    /** Damage in the store comes first, because it makes a read wrong however the node reads. */
    private static final List<Evidence> OF_LOW_READS = List.of(EarlyAck::ofWrite, FailedCas::find, Overwrite::find,
            StaleAnswer::find, StaleAnswer::passedOn, UnreachablePeer::find, Restart::find, LateGossip::find,
            LostGossip::find, EarlyAck::inMemory);
    private static final List<Evidence> OF_HIGH_READS =
            List.of(ErrorButApplied::find, AppliedTwice::inStore, AppliedTwice::atPeer);
    private static final int MAX_FAILURES = 20;
    /** A test that needs more time gets Maelstrom's, or a multiple of its own. */
    private static final long USUAL_RECOVERY_SECONDS = 10;
    private static final int LONGER = 3;

    private final TestResults results;
    private final Trace trace;
    private final String command;

    /** One kind of evidence on a wrong read. */
    @FunctionalInterface
    private interface Evidence {
        Optional<Cause> find(Trace trace, WrongRead read);
    }

    /**
     * @param results  those of a test that is not valid or has no verdict
     * @param messages the journal
     * @param command  the command line of the test
     */
    public Diagnosis(TestResults results, History history, List<TimedMessage> messages, String command) {
        this.results = results;
        this.trace = new Trace(results, history, messages);
        this.command = command;
    }

    /** The cause, or the known facts. Empty if there is nothing to add to the verdict. */
    public Optional<CauseResult> cause() {
        return search().map(Cause::result);
    }

    /** Follows the order in which the checks decide a verdict. */
    private Optional<Cause> search() {
        if (results.nodes().crash() != null) {
            return Optional.of(ofCrash(results.nodes().crash()));
        }
        if (results.nodes().noLongerHeard() != null) {
            return SecondReply.toInit(trace); // the journal lacks the node's later messages, so other evidence misleads
        }
        WorkloadResult workload = results.workload();
        List<WrongRead> named = WrongRead.named(trace);
        if (!named.isEmpty()) {
            return Optional.of(ofWrongRead(named));
        }
        Optional<Check> broken = workload.firstBroken();
        if (broken.isEmpty()) {
            return ofFailures(decisiveFailures().limit(MAX_FAILURES).toList());
        }
        return switch (broken.get()) {
            case SECOND_REPLIES -> SecondReply.find(trace).or(this::ofMissingJournal);
            case LATE_REPLIES -> ofFailures(List.of(trace.call(workload.firstViolation().orElseThrow().operation())));
            default -> Optional.empty();
        };
    }

    private Cause ofCrash(NodesResult.Crash crash) {
        Step failure = Steps.event(Trace.micros(crash.seconds()), crash.node(), "has failed");
        if (isJournalWhole()) {
            return Crash.explain(trace, failure);
        }
        return LastFault.beforeUnrecordedCrash(trace, failure).map(this::askForJournal).or(this::ofMissingJournal)
                .orElseThrow();
    }

    /** @param named the read that the verdict names, as too low, too high, or both */
    private Cause ofWrongRead(List<WrongRead> named) {
        WrongRead read = named.get(0);
        if (!read.call().isAcknowledged()) {
            return askForJournal(withOtherRead(Unexplained.describe(trace, read, false)));
        }
        Optional<Cause> found = Cause.clearest(named.stream().map(this::ofRead));
        if (found.isPresent() && !found.get().ambiguous()) {
            return found.get();
        }
        Optional<Cause> rising = found.isPresent() ? Optional.empty() : StillRising.find(trace, read);
        if (rising.isPresent()) {
            return askForRecoveryTime(rising.get());
        }
        Cause cause = found.orElseGet(() -> withOtherRead(Unexplained.describe(trace, read, true)));
        if (results.test().deltas().equals("large")) {
            return cause;
        }
        return cause.withNextTest("Deltas of 0 to 4 are ambiguous. Large ones tell the adds apart:",
                new Rerun(command, results).set("--deltas", "large").command());
    }

    private Optional<Cause> ofRead(WrongRead read) {
        List<Evidence> kinds = read.isLow() ? OF_LOW_READS : OF_HIGH_READS;
        return Cause.clearest(kinds.stream().map(kind -> kind.find(trace, read)))
                .map(cause -> cause.about(read.call()));
    }

    /** Mentions another wrong read that has a clear cause, in place of the general advice. */
    private Cause withOtherRead(Cause unexplained) {
        return WrongRead.allOf(trace).stream().filter(read -> read.call().isAcknowledged())
                .flatMap(read -> ofRead(read).stream()).filter(cause -> !cause.ambiguous()).findFirst()
                .map(other -> unexplained.withAdvice("Read " + other.operation() + " is wrong too, and its cause is "
                        + other.kind() + ": " + other.finding() + "."))
                .orElse(unexplained);
    }

    /** The operations whose failure decided the verdict, the earliest first. */
    private Stream<ClientCall> decisiveFailures() {
        Stream<ClientCall> failures = trace.allCalls().filter(call -> call.outcome() != Outcome.OK);
        if (results.stats().valid() == Verdict.INVALID) {
            return failures.filter(call -> results.stats().byF().get(call.operation().label()).okCount() == 0);
        }
        if (results.availability().valid() == Verdict.INVALID) {
            return failures;
        }
        if (List.of().equals(results.workload().finalReads())) { // a node may have got stuck long before them
            Map<String, Integer> lastRead = new HashMap<>();
            trace.allCalls().filter(call -> call.operation() == Operation.READ && call.outcome() == Outcome.OK)
                    .forEach(read -> lastRead.put(read.node(), read.row()));
            return failures.filter(call -> call.row() > lastRead.getOrDefault(call.node(), -1));
        }
        return failures.filter(call -> call.operation() == Operation.ADD);
    }

    private Optional<Cause> ofFailures(List<ClientCall> failures) {
        List<ClientCall> begun = failures.stream().filter(call -> call.request() != null).toList();
        List<ClientCall> recorded = begun.stream().filter(this::isRecordedToItsEnd).toList();
        Stream<Optional<Cause>> waits = recorded.stream()
                .filter(call -> trace.history().code(call.row()) == History.TIMED_OUT)
                .map(call -> NoTimeout.find(trace, call));
        Stream<Optional<Cause>> keys = begun.stream().map(call -> StuckKey.find(trace, call));
        // A key that stops all nodes explains more than a lost request, which stops only its own operation.
        Stream<Optional<Cause>> stops = begun.stream().map(call -> StuckKey.findStop(trace, call));
        Optional<Cause> found = Cause.clearest(Streams.concat(stops, waits, keys))
                .or(() -> Cause.clearest(recorded.stream().map(call -> LastFault.beforeFailure(trace, call))));

        boolean mayShowMore = recorded.size() < failures.size() && results.net().servers().msgCount() > 0
                && results.nodes().flood() == null;
        return mayShowMore ? found.or(this::ofMissingJournal) : found;
    }

    private boolean isRecordedToItsEnd(ClientCall call) {
        return isJournalWhole() || Iterables.getLast(trace.packets()).sent() > call.end();
    }

    private boolean isJournalWhole() {
        return trace.packets().size() >= results.net().all().msgCount();
    }

    private Optional<Cause> ofMissingJournal() {
        if (isJournalWhole()) {
            return Optional.empty();
        }
        return Optional.of(askForJournal(new Cause(CauseKind.UNKNOWN, "The messages may show why", List.of(), "")));
    }

    private Cause askForRecoveryTime(Cause cause) {
        long seconds = Math.max(USUAL_RECOVERY_SECONDS, (long) Math.ceil(LONGER * results.test().recoveryTime()));
        return cause.withNextTest("The nodes may only need more time to agree:",
                new Rerun(command, results).set("--recovery-time", Long.toString(seconds)).command());
    }

    private Cause askForJournal(Cause cause) {
        int kept = trace.packets().size();
        String extent = kept == 0 ? "no messages" : "only its first " + Text.count(kept, "message");
        return cause.withNextTest("This test kept " + extent + ". To look for the cause, run:",
                new Rerun(command, results).withJournal().command());
    }
}
