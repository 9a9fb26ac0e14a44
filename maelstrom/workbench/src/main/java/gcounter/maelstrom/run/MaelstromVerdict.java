package gcounter.maelstrom.run;

import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.TestResults;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains a test that is not valid although Maelstrom's check passes, which looks like a false alarm. Stateless. */
final class MaelstromVerdict {
    private MaelstromVerdict() {
    }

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
        return Optional.of("Maelstrom's own check, of the final reads, passed. " + difference(results.workload())
                + " To test by Maelstrom's rules, use " + flags + ".");
    }

    private static String difference(WorkloadResult ours) {
        if (!ours.errors().isEmpty()) {
            return "Unlike the workbench, it lets an add count after a definite error.";
        }
        String failed = "The check that failed, " + ours.firstBroken().orElseThrow() + ", is a further one.";
        boolean hasStrayReplies = Stream.of(Check.LATE_REPLIES, Check.SECOND_REPLIES, Check.UNKNOWN_REPLIES)
                .anyMatch(check -> !ours.violationsOf(check).isEmpty());
        return hasStrayReplies ? failed + " But Maelstrom may stop listening to a node after a stray reply." : failed;
    }
}
