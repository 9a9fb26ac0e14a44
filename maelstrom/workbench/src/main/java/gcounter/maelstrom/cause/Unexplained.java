package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.List;

/** The facts about a wrong read that no message explains: the reads before it at its node, and itself. */
final class Unexplained {
    private Unexplained() {
    }

    /** @param searched whether the journal has all messages up to the read */
    static Cause describe(Trace trace, WrongRead read, boolean searched) {
        ReadsBefore before = new ReadsBefore(trace.history(), read);
        trace.history().replay(before);
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        before.landmarks().forEach((row, note) -> steps.add(Steps.ofRead(trace.call(row), "read " + row + " " + note)));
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
}
