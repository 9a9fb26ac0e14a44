package gcounter.maelstrom.report.lamport;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExcerptTest {
    private static final List<TimedMessage> MESSAGES = List.of(
            message(0, "c1", "n0", 100, 100),
            message(1, "n0", "seq-kv", 110, 150),
            message(2, "c2", "n0", 120, 120),
            message(3, "n1", "n0", 130, 140),
            message(4, "n1", "n2", 130, 140),
            message(5, "seq-kv", "n0", 150, 190),
            message(6, "n0", "c1", 200, 200),
            message(7, "n0", "c2", 300, 300));

    private static TimedMessage message(long id, String src, String dest, long sent, long received) {
        return new TimedMessage(id, src, dest, "{}", sent, List.of(received), List.of());
    }

    private static List<Long> ids(Excerpt excerpt) {
        return excerpt.messages().stream().map(TimedMessage::id).toList();
    }

    @Test
    void anOperationIsItsClientsMessagesAndWhatItsNodeSaidToServersMeanwhile() {
        Violation.Row operation = new Violation.Row(0, "read", "c1", "n0", 100, 200L, "ok", 0L);
        Excerpt excerpt = Excerpt.ofOperation(MESSAGES, TestResults.NONE, 0, operation, 10);
        assertThat(ids(excerpt)).containsExactly(0L, 1L, 3L, 5L, 6L);
        assertThat(excerpt.participants()).containsExactly("c1", "n0", "n1", "seq-kv");
        assertThat(excerpt.left()).isZero();
    }

    @Test
    void aWrongOperationComesWithItsRequestTheContradictedOneAndTheEvidence() throws Exception {
        TestResults results = ResultsJson.read("""
                {"cause": {"operation": 9, "steps": [{"time": 130, "message": 4, "note": "late"}]},
                 "workload": {"check": {"violations": [{"operation": 9,
                     "against": {"client": "c1", "node": "n0", "invoked": 195, "completed": 200}}]}}}""",
                TestResults.class);
        Violation.Row operation = new Violation.Row(9, "read", "c2", "n0", 250, 300L, "ok", 0L);
        assertThat(ids(Excerpt.ofOperation(MESSAGES, results, 8, operation, 10))).containsExactly(2L, 7L);
        assertThat(ids(Excerpt.ofOperation(MESSAGES, results, 9, operation, 10))).containsExactly(0L, 2L, 4L, 6L, 7L);
        assertThat(ids(Excerpt.ofOperation(MESSAGES, results, 9, operation, 1))).containsExactly(4L);
        assertThat(ids(Excerpt.ofCause(MESSAGES, results.cause()))).containsExactly(4L);
    }

    @Test
    void aSpanOfTimeHasWhatWasSentOrArrivedInIt() {
        assertThat(ids(Excerpt.between(MESSAGES, 145, 195, 10))).containsExactly(1L, 5L);
    }

    @Test
    void countsTheMessagesBeyondItsLimit() {
        Excerpt excerpt = Excerpt.between(MESSAGES, 0, 1000, 3);
        assertThat(ids(excerpt)).containsExactly(0L, 1L, 2L);
        assertThat(excerpt.left()).isEqualTo(5);
    }

    @Test
    void manyNodesStandInOrder() {
        Excerpt excerpt = Excerpt.between(List.of(message(0, "n10", "n9", 1, 2), message(1, "c12", "n1", 1, 2)),
                0, 9, 9);
        assertThat(excerpt.participants()).containsExactly("c12", "n1", "n9", "n10");
    }
}
