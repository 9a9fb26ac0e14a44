package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.maelstrom.workload.UnsolicitedReply;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplyCheckTest {
    private static final long SECOND = 1_000_000_000;

    private final Timeline timeline = new Timeline();
    private final UnsolicitedReplies unsolicited =
            new UnsolicitedReplies(timeline.history, (node, time) -> false);

    private Map<String, ViolationsResult> results() {
        return Stream.of(Check.LATE_REPLIES, Check.SECOND_REPLIES, Check.UNKNOWN_REPLIES).collect(Collectors.toMap(
                Check::toString,
                check -> check.run(timeline.history, List.of("n0", "n1"), unsolicited, RewindExcuse.NONE)));
    }

    @Test
    void noStraysAreNoViolations() {
        assertThat(results()).containsOnlyKeys("late-replies", "second-replies", "unknown-replies")
                .allSatisfy((name, result) -> assertThat(result.valid()).isEqualTo(Verdict.VALID));
    }

    @Test
    void excusedOnesAreCountedOnly() {
        timeline.add(7, 1, 3);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.EXCUSED, 1, "c7", 1, 6 * SECOND));
        assertThat(results().get("late-replies").valid()).isEqualTo(Verdict.VALID);
        assertThat(results().get("late-replies").excusedCount()).isEqualTo(1L);
    }

    @Test
    void aLateReplyIsToldWithItsOperation() {
        int row = timeline.add(7, 1, 3);
        timeline.end(row, Outcome.INFO);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.LATE, 1, "c7", 1, 6 * SECOND + 1_000_000));
        ViolationsResult result = results().get("late-replies");
        assertThat(result.valid()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason())
                .isEqualTo("n1 answered operation 0 of c7 at 6.001 s of the test, 6.000 s after it had begun.");
        assertThat(result.violations().get(0).around()).extracting(Violation.Row::operation).containsExactly(row);
    }

    @Test
    void aSecondReplyIsTracedToItsOperation() {
        timeline.added(0, 1).added(1, 2).added(0, 3).added(0, 4);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.SECOND, 0, "c100", 2, SECOND));
        assertThat(results().get("second-replies").reason())
                .isEqualTo("n0 answered operation 2 of c100 once more at 1.000 s of the test.");
    }

    @Test
    void repliesToNothingAreCounted() {
        for (int i = 0; i < 30; i++) {
            unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.UNKNOWN, 0, "c999", i, SECOND));
        }
        ViolationsResult result = results().get("unknown-replies");
        assertThat(result.reason())
                .startsWith("n0 answered c999 at 1.000 s of the test, but that client had sent no such request");
        assertThat(result.violationCount()).isEqualTo(30L);
        assertThat(result.violations()).hasSize(5);
    }
}
