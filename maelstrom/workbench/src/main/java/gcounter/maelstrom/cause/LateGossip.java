package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.PeerTotals;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evidence that old gossip replaced newer gossip. The last value that the node received for some total must be below
 * an earlier one. Either the read is the sum of the last values, or it lacks exactly the difference.
 *
 * <p>For example, n1 sends its totals 7 and 9, and they reach n0 in the other order. A read at n0 then lacks 2.
 */
final class LateGossip {
    private static final int SAMPLED_READS = 500;
    /** So many reads don't all fit the last values by chance. */
    private static final int ENOUGH_READS = 3;

    private LateGossip() {
    }

    /** How a read compares with the totals that its node had received. */
    private enum Fit { LAST_VALUES, LARGEST_VALUES, UNDECIDED }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        // A message that arrived during the read may or may not have been handled before the reply.
        List<PeerTotals> fields = PeerTotals.receivedBy(trace, read.node(), read.call().end());
        return Cause.first(Stream.of(read.call().begin(), read.call().end())
                .flatMap(time -> fields.stream().map(totals -> examine(trace, totals, time, read))));
    }

    private static Optional<Cause> examine(Trace trace, PeerTotals totals, long time, WrongRead read) {
        ClientCall contradicted = read.contradicted();
        List<PeerTotals.Setback> setbacks = totals.setbacksAt(time).stream()
                .filter(setback -> !read.hasFallen() || setback.late().delivery().time() >= contradicted.begin())
                .toList();
        long lacking = setbacks.stream().mapToLong(PeerTotals.Setback::amount).sum();
        if (lacking < read.minError()) {
            return Optional.empty();
        }
        boolean isSumOfLast = trace.isOwnAddsPlus(totals.sumOfLastAt(time), read.call());
        if (!isSumOfLast && !read.isOffBy(lacking)) {
            return Optional.empty();
        }
        List<Fit> others = trace.readsAt(read.node()).stream()
                .filter(call -> call.isAcknowledged() && call.end() <= read.call().end())
                .sorted(Comparator.comparingLong(ClientCall::end).reversed()).limit(SAMPLED_READS)
                .map(call -> compare(trace, totals, call)).toList();
        boolean isClear = read.hasDistinctiveError() || Collections.frequency(others, Fit.LAST_VALUES) >= ENOUGH_READS;
        if (!isClear || others.contains(Fit.LARGEST_VALUES)) {
            return Optional.empty();
        }
        PeerTotals.Setback largest = Collections.max(setbacks, Comparator.comparingLong(PeerTotals.Setback::amount));
        return Optional.of(cause(largest, read));
    }

    private static Fit compare(Trace trace, PeerTotals totals, ClientCall read) {
        long lacking = totals.setbacksAt(read.begin()).stream().mapToLong(PeerTotals.Setback::amount).sum();
        if (lacking == 0 || totals.changesBetween(read.begin(), read.end())) {
            return Fit.UNDECIDED;
        }
        long last = totals.sumOfLastAt(read.begin());
        boolean fitsLast = trace.isOwnAddsPlus(last, read);
        if (fitsLast == trace.isOwnAddsPlus(last + lacking, read)) {
            return Fit.UNDECIDED;
        }
        return fitsLast ? Fit.LAST_VALUES : Fit.LARGEST_VALUES;
    }

    private static Cause cause(PeerTotals.Setback setback, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        steps.add(Steps.of(setback.newer().delivery(), "arrives with " + setback.newer().number()));
        steps.add(Steps.of(setback.late().delivery(), "arrives later, with " + setback.late().number()));
        if (read.hasFallen()) {
            steps.add(Steps.ofRead(read.contradicted(), ""));
        }
        String finding = read.node() + " received an old value after a newer one, and its read lacks the difference";
        return new Cause(CauseKind.LATE_GOSSIP, finding, steps, "Messages overtake each other, and a retry may carry "
                + "an old value. Keep the largest total of each node, not the last.");
    }
}
