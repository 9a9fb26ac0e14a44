package gcounter.maelstrom.cause;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.TimedMessage;
import gcounter.maelstrom.workload.History;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Picks the symptom that decided a verdict, and searches the journal for its cause. */
public final class Diagnosis {
    /** Damage in the store comes first, because it makes a read wrong however the node reads. */
    private static final List<Evidence> OF_LOW_READS = List.of(FailedCas::find, Overwrite::find, StaleAnswer::find,
            UnreachablePeer::find, Restart::find, LateGossip::find, LostGossip::find);
    private static final List<Evidence> OF_HIGH_READS = List.of(AppliedTwice::inStore, AppliedTwice::atPeer);
    private static final int MAX_TIMEOUTS = 20;
    private static final double MICROS = 1e6;

    private final JsonNode results;
    private final Trace trace;
    private final String command;

    /** One kind of evidence on a wrong read. */
    @FunctionalInterface
    private interface Evidence {
        Optional<Cause> find(Trace trace, WrongRead read);
    }

    /**
     * @param results  the content of {@code results.json}, for a test that is not valid or has no verdict
     * @param messages the journal
     * @param command  the command line of the test
     */
    public Diagnosis(JsonNode results, History history, List<TimedMessage> messages, String command) {
        this.results = results;
        this.trace = new Trace(results, history, messages);
        this.command = command;
    }

    /** The cause, or the known facts. Empty if there is nothing to add to the verdict. */
    public Optional<Cause> cause() {
        JsonNode nodes = results.path("nodes");
        if (nodes.has("crash")) {
            return Optional.of(ofCrash(nodes.path("crash")));
        }
        if (nodes.has("no-longer-heard")) {
            return SecondReply.find(trace); // the journal lacks the node's later messages, so other evidence misleads
        }
        List<WrongRead> reads = WrongRead.allOf(results.path("workload"), trace);
        if (!reads.isEmpty()) {
            return Optional.of(ofWrongReads(reads));
        }
        if (results.at("/workload/second-replies/violation-count").asLong() > 0) {
            return SecondReply.find(trace).or(this::ofMissingJournal);
        }
        return ofTimeouts();
    }

    private Cause ofCrash(JsonNode crash) {
        long time = Math.round(crash.path("seconds").asDouble() * MICROS);
        return ofMissingJournal().orElseGet(() -> Crash.explain(trace, crash.path("node").asText(), time));
    }

    private Cause ofWrongReads(List<WrongRead> reads) {
        Stream<WrongRead> recorded = reads.stream().filter(read -> read.call().isAcknowledged());
        Optional<Cause> found = Cause.clearest(recorded.map(read -> ofRead(read, reads.get(0))));
        if (found.isPresent() && !found.get().ambiguous()) {
            return found.get();
        }
        boolean searched = reads.get(0).call().isAcknowledged();
        Cause cause = found.orElseGet(() -> Unexplained.describe(trace, reads, searched));
        if (!searched) {
            return askForJournal(cause);
        }
        if (results.at("/test/deltas").asText().equals("large")) {
            return cause;
        }
        return cause.withNextTest("Deltas of 0 to 4 are ambiguous. Large ones tell the adds apart:",
                new Rerun(command, results).set("--deltas", "large").command());
    }

    /** @param named the read that the verdict names */
    private Optional<Cause> ofRead(WrongRead read, WrongRead named) {
        List<Evidence> kinds = read.isLow() ? OF_LOW_READS : OF_HIGH_READS;
        Optional<Cause> found = Cause.clearest(kinds.stream().map(kind -> kind.find(trace, read)));
        if (named.isFinal() && !read.isFinal()) { // a mere suspicion about an earlier read says little about this one
            found = found.filter(cause -> !cause.ambiguous());
        }
        return found.map(cause -> cause.about(read.call()));
    }

    private Optional<Cause> ofTimeouts() {
        History history = trace.history();
        List<Call> timedOut = IntStream.range(0, history.size()).filter(row -> history.code(row) == History.TIMED_OUT)
                .limit(MAX_TIMEOUTS).mapToObj(trace::call).toList();
        if (timedOut.isEmpty() || results.path("faults").isEmpty() || results.path("nodes").has("flood")) {
            return Optional.empty();
        }
        List<Call> recorded = timedOut.stream().filter(this::isRecordedToItsEnd).toList();
        return NoTimeout.find(trace, recorded).or(this::ofMissingJournal);
    }

    private boolean isRecordedToItsEnd(Call call) {
        return call.request() != null && (isJournalWhole() || Iterables.getLast(trace.packets()).sent() > call.end());
    }

    private boolean isJournalWhole() {
        return trace.packets().size() >= results.at("/net/all/msg-count").asLong();
    }

    private Optional<Cause> ofMissingJournal() {
        if (isJournalWhole()) {
            return Optional.empty();
        }
        return Optional.of(askForJournal(new Cause(Unexplained.KIND, "The messages may show why", List.of(), "")));
    }

    private Cause askForJournal(Cause cause) {
        int kept = trace.packets().size();
        String extent = kept == 0 ? "no messages" : "only its first " + Text.count(kept, "message");
        return cause.withNextTest("This test kept " + extent + ". To look for the cause, run:",
                new Rerun(command, results).withJournal().command());
    }
}
