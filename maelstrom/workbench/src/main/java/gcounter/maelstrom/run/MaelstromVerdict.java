package gcounter.maelstrom.run;

import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.TestResults;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where Maelstrom would have judged a test differently. Stateless. */
final class MaelstromVerdict {
    private MaelstromVerdict() {
    }

    /** Warns of a valid test in which Maelstrom would have stopped listening to a node. */
    static Optional<String> warning(TestRecord recorded, TestResults results) {
        if (results.valid() != Verdict.VALID || results.nodes().noLongerHeard() != null) {
            return Optional.empty();
        }
        return recorded.nodes().output().firstStray().map(stray -> "Maelstrom would have stopped listening to " + stray
                + ". To test by Maelstrom's rules, use --checks maelstrom.");
    }

    /** Explains a test that is not valid although Maelstrom's check passes, which looks like a false alarm. */
    static Optional<String> remark(TestRecord recorded, TestResults results) {
        Verdict others = results.nodes().orWorse(results.stats()).orWorse(results.availability()).valid();
        if (results.valid() != Verdict.INVALID || results.partial() || others != Verdict.VALID) {
            return Optional.empty();
        }
        WorkloadResult theirs = new WorkloadCheck(results.test().nodes(), RuleSet.MAELSTROM)
                .check(recorded.history(), recorded.workload().unsolicited());
        if (theirs.valid() != Verdict.VALID) {
            return Optional.empty();
        }
        String flags = results.test().checkFresh() ? "--checks maelstrom in place of --check-fresh"
                : "--checks maelstrom";
        String passed = theirs.finalReads().isEmpty() ? theirs.agreement()
                : "Maelstrom's own check, of the final reads, passed.";
        boolean hasStrays = hasStrayReplies(results) || recorded.nodes().output().firstStray().isPresent();
        String caveat = hasStrays ? " But Maelstrom may ignore a node after its stray output." : "";
        return Optional.of(passed + " " + difference(results.workload()) + caveat + " To test by Maelstrom's rules, "
                + "use " + flags + ".");
    }

    private static String difference(WorkloadResult ours) {
        if (!ours.errors().isEmpty()) {
            return "Unlike the workbench, it lets an add count after a definite error.";
        }
        return "The check that failed, " + ours.firstBroken().orElseThrow() + ", is a further one.";
    }

    private static boolean hasStrayReplies(TestResults results) {
        return Stream.of(Check.LATE_REPLIES, Check.SECOND_REPLIES, Check.UNKNOWN_REPLIES)
                .anyMatch(check -> !results.workload().violationsOf(check).isEmpty());
    }
}
