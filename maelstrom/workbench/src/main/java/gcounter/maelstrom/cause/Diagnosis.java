package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.io.ByteSource;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.NextTest;
import gcounter.maelstrom.results.TestResults;
import gcounter.services.message.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains a test that is not valid or has no verdict. It always shows the {@link Facts}. A cause comes on top if the
 * {@link Rules} prove one. Otherwise it suggests another test:
 * <ul>
 * <li>with a longer journal, if the journal ended too soon;
 * <li>with a longer {@code --recovery-time}, if a final read is low and its node was {@link StillRising};
 * <li>with {@code --deltas large} for any other wrong read, because small deltas fit many explanations.
 * </ul>
 */
public record Diagnosis(TestResults results, Trace trace, Symptom symptom, Facts facts, List<String> arguments) {
    /** A test that needs more time gets Maelstrom's, or a multiple of its own. */
    private static final long USUAL_RECOVERY_SECONDS = 10;
    private static final int LONGER = 3;

    /**
     * Collects the facts. Empty if no node and no operation went wrong, as in a test without adds.
     *
     * @param stderr    the log of each node
     * @param arguments those of the test's command line
     */
    public static Optional<Diagnosis> of(TestResults results, Trace trace, Map<String, ByteSource> stderr,
                                         List<String> arguments) {
        return Symptom.of(results, trace)
                .map(symptom -> new Diagnosis(results, trace, symptom, new Facts(trace, symptom, stderr), arguments));
    }

    public CauseResult factsAlone() {
        return withoutCause("", null);
    }

    /** The facts, with a cause or a further test. The time that it takes depends on what the nodes sent. */
    public CauseResult search() {
        Optional<Cause> proven = new Rules(results, trace).explain(symptom);
        if (proven.isPresent()) {
            return withCause(proven.get(), null);
        }
        List<WrongRead> named = WrongRead.named(trace);
        if (symptom.kind() == Symptom.Kind.CRASH || named.isEmpty() || !trace.showsWhoSentWhat()) {
            boolean mayShowMore = !trace.isRecorded(symptom.end().time()) && results.nodes().flood() == null;
            return withoutCause("", mayShowMore ? longerJournal() : null);
        }
        return ofUnexplained(named.getFirst());
    }

    private CauseResult ofUnexplained(WrongRead read) {
        if (!read.call().isAcknowledged()) {
            return withoutCause("", longerJournal());
        }
        Optional<Cause> rising = StillRising.find(trace, read);
        if (rising.isPresent()) {
            return withCause(rising.get(), longerRecovery());
        }
        NextTest next = results.test().deltas().equals("large") ? null : largeDeltas();
        return withoutCause(hint(read), next);
    }

    private String hint(WrongRead read) {
        boolean isIsolated = trace.receivedBy(read.node(), read.call().end()).stream()
                .allMatch(delivery -> Names.isClient(delivery.packet().src()));
        if (isIsolated && read.isFinal() && read.isLow() && trace.nodes().size() > 1) {
            return read.node() + " received nothing from other nodes or a store. Each add has to reach every node.";
        }
        if (read.check() == Check.STALE_READS) {
            return "--check-fresh demands that a read includes the adds of all nodes at once. Gossip alone can't do "
                    + "that: each read has to ask the store or the peers.";
        }
        if (results.test().concurrency() > trace.nodes().size()) {
            return "If the test passes with one client for each node (--concurrency 1n), look for a race between "
                    + "requests.";
        }
        return "";
    }

    private NextTest largeDeltas() {
        return new NextTest("Deltas of 0 to 4 are ambiguous. If the node counts in 64 bits, try large ones:",
                new Rerun(arguments, results).set("--deltas", "large").command());
    }

    private NextTest longerRecovery() {
        long seconds = Math.max(USUAL_RECOVERY_SECONDS, (long) Math.ceil(LONGER * results.test().recoveryTime()));
        return new NextTest("The nodes may only need more time to agree:",
                new Rerun(arguments, results).set("--recovery-time", Long.toString(seconds)).command());
    }

    private NextTest longerJournal() {
        int kept = trace.packets().size();
        String extent = kept == 0 ? "no messages" : "only its first " + Text.count(kept, "message");
        return new NextTest("This test kept " + extent + ". To look for the cause, run:",
                new Rerun(arguments, results).withJournal().command());
    }

    private CauseResult withCause(Cause cause, NextTest next) {
        return result(cause, cause.advice(), next, Iterables.concat(cause.lines(), List.of(""), facts.lines()));
    }

    private CauseResult withoutCause(String hint, NextTest next) {
        return result(facts.timeline(), hint, next, Iterables.concat(facts.lines(), Text.wrap(hint, Cause.WIDTH)));
    }

    private static CauseResult result(Cause cause, String advice, NextTest next, Iterable<String> text) {
        List<String> lines = Lists.newArrayList(text);
        if (next != null) {
            lines.add(next.reason());
            lines.add("  " + next.command());
        }
        return new CauseResult(cause.kind().toString(), cause.finding(), cause.steps(), advice, false,
                cause.operation(), next, lines);
    }
}
