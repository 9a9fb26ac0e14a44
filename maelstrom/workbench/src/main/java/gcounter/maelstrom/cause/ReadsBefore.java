package gcounter.maelstrom.cause;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.HashMap;
import java.util.Map;

/**
 * Follows the reads of one node up to a wrong one, to find the last right one.
 *
 * <p>Reads may lag, so no check rejects them when an add gets lost. Before a low final read, the last right one is
 * therefore the last that had all acknowledged adds. That holds only for a node whose reads never catch up on anything.
 * If they do, they lag, and don't show when an add got lost.
 */
final class ReadsBefore implements History.Visitor {
    private static final int NONE = -1;

    private final History history;
    private final WrongRead wrong;
    private final Map<Integer, Long> acknowledgedAtBegin = new HashMap<>();
    private long acknowledged;
    /** The sum of the adds that have begun, and did not fail. */
    private long requested;
    /** The most that a read has certainly lacked. */
    private long largestLack;
    private boolean hasCaughtUp;
    private int last = NONE;
    private int lastRight = NONE;
    private int firstBehind = NONE;
    private boolean done;

    ReadsBefore(History history, WrongRead wrong) {
        this.history = history;
        this.wrong = wrong;
    }

    /** The reads that are worth showing, by their rows, each with a predicate. Valid after the replay. */
    Map<Integer, String> landmarks() {
        Map<Integer, String> notes = new HashMap<>();
        if (hasCaughtUp || largestLack > wrong.maxError()) {
            notes.put(last, "is the last before the final reads");
        } else {
            notes.put(lastRight, "is the last right one");
            notes.put(firstBehind, "lacks acknowledged adds, as do all later ones");
        }
        notes.remove(NONE);
        return notes;
    }

    @Override
    public void begun(int row) {
        done |= row == wrong.call().row();
        if (done) {
            return;
        }
        if (history.operation(row) == Operation.ADD && history.outcome(row) != Outcome.FAIL) {
            requested += history.value(row);
        } else if (history.operation(row) == Operation.READ && history.node(row) == history.node(wrong.call().row())) {
            acknowledgedAtBegin.put(row, acknowledged);
        }
    }

    @Override
    public void ended(int row) {
        Long expected = acknowledgedAtBegin.remove(row);
        if (done || history.outcome(row) != Outcome.OK) {
            return;
        }
        if (history.operation(row) == Operation.ADD) {
            acknowledged += history.value(row);
        } else if (expected != null) {
            onRead(row, expected);
        }
    }

    private void onRead(int row, long expected) {
        long lack = wrong.isFinal() && wrong.isLow() ? expected - history.value(row) : 0;
        hasCaughtUp |= largestLack > 0 && requested - history.value(row) < largestLack;
        largestLack = Math.max(largestLack, lack);
        last = row;
        if (lack <= 0) {
            lastRight = row;
            firstBehind = NONE;
        } else if (firstBehind == NONE) {
            firstBehind = row;
        }
    }
}
