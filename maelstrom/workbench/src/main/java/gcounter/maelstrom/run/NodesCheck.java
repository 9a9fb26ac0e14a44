package gcounter.maelstrom.run;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.NodesResult;

/** Judges the nodes as processes: a crash makes a test invalid. Stateless. */
final class NodesCheck {
    private NodesCheck() {
    }

    static NodesResult check(TestRecord recorded) {
        TestRecord.Nodes nodes = recorded.nodes();
        String ignored = nodes.output().ignoredSentence().orElse(null);
        String flood = nodes.output().floodSentence(recorded.history().size()).orElse(null);
        NodeCrash crash = nodes.crash();
        if (crash == null) {
            return new NodesResult(Verdict.VALID, null, nodes.protocolErrors(), ignored, flood, null);
        }
        return new NodesResult(Verdict.INVALID, crash.what(), nodes.protocolErrors(), ignored, flood,
                new NodesResult.Crash(crash.node(), crash.what(), crash.seconds(), crash.stderr()));
    }
}
