package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The facts about a wrong read that no message explains: the last right read at its node, and the wrong one. */
final class Unexplained {
    private Unexplained() {
    }

    /** @param searched whether the journal has all messages up to the read */
    static Cause describe(Trace trace, WrongRead read, boolean searched) {
        ReadsBefore before = new ReadsBefore(trace.history(), read);
        trace.history().replay(before);
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        if (before.lastRight != ReadsBefore.NONE) {
            String note = "read " + before.lastRight + " is the last right one";
            steps.add(Steps.ofRead(trace.call(before.lastRight), note));
        }
        if (before.firstBehind != ReadsBefore.NONE) {
            String note = "read " + before.firstBehind + " lacks acknowledged adds, as do all later ones";
            steps.add(Steps.ofRead(trace.call(before.firstBehind), note));
        }
        String finding = "The reads at " + read.node() + " went wrong here";
        if (!searched) {
            return new Cause(CauseKind.UNKNOWN, finding, steps, "").about(read.call());
        }
        return new Cause(CauseKind.UNKNOWN, "No message shows a known cause. " + finding, steps, advice(trace, read))
                .about(read.call());
    }

    private static String advice(Trace trace, WrongRead read) {
        boolean isolated = trace.receivedBy(read.node(), read.call().end()).stream()
                .allMatch(delivery -> Names.isClient(delivery.packet().src()));
        if (isolated && read.isFinal() && read.isLow() && trace.nodes().size() > 1) {
            return read.node() + " received nothing from other nodes or a store. Each add has to reach every node.";
        }
        ClientCall contradicted = read.contradicted();
        if (read.isLow() && contradicted != null && !contradicted.node().equals(read.node())) {
            return "--check-fresh demands that a read includes the adds of all nodes at once. Gossip alone can't do "
                    + "that: each read has to ask the store or the peers.";
        }
        if (!trace.hasConcurrentClients()) {
            return whereToLook(read.node());
        }
        return whereToLook(read.node()) + " If the test passes with one client for each node (--concurrency 1n), "
                + "look for a race between requests.";
    }

    /** The advice if the messages don't show the mistake. */
    static String whereToLook(String node) {
        return "The stderr of " + node + " is in node-logs/" + node + ".log.";
    }

    /**
     * Follows the reads of one node up to a wrong one. Reads may lag, so no check rejects them when an add gets lost.
     * Before a low final read, the last right one is therefore the last that had all acknowledged adds.
     */
    private static final class ReadsBefore implements History.Visitor {
        private static final int NONE = -1;

        private final History history;
        private final WrongRead wrong;
        private final Map<Integer, Long> acknowledgedAtBegin = new HashMap<>();
        private long acknowledged;
        private int lastRight = NONE;
        private int firstBehind = NONE;
        private boolean done;

        ReadsBefore(History history, WrongRead wrong) {
            this.history = history;
            this.wrong = wrong;
        }

        @Override
        public void begun(int row) {
            done |= row == wrong.call().row();
            if (!done && history.operation(row) == Operation.READ
                    && history.node(row) == history.node(wrong.call().row())) {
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
            boolean isBehind = wrong.isFinal() && wrong.isLow() && history.value(row) < expected;
            if (!isBehind) {
                lastRight = row;
                firstBehind = NONE;
            } else if (firstBehind == NONE) {
                firstBehind = row;
            }
        }
    }
}
