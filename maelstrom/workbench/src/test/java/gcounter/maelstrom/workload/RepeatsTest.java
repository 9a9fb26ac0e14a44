package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the retries of one add, with two clients and two nodes. */
class RepeatsTest {
    private static final int CRASHED = 13;
    private static final int UNAVAILABLE = 11;
    private static final int MALFORMED = 12;

    private final FakeNodes nodes = new FakeNodes(2);
    private final ClientRegistry names = new ClientRegistry();
    private final History history = new History();
    private final UnsolicitedReplies unsolicited = new UnsolicitedReplies(history, (node, time) -> false);
    private final Repeats repeats = new Repeats("run-");
    private final Clients clients = new Clients(2, 2, history, nodes.requests, names,
            new OperationMix(new Random(1), null), new Random(2), ErrorCodes::isDefinite, unsolicited, repeats);
    private JsonNode first;
    private int row;
    private int node;
    private long now;

    /** Answers reads until an add begins. */
    @BeforeEach
    void beginAnAdd() {
        clients.begin(0);
        Schedule schedule = new Schedule(1000, 0, new Random(3));
        do {
            now = schedule.next();
            clients.issue(schedule, now);
            row = history.size() - 1;
            node = history.node(row);
            first = nodes.take(node).get(0);
            if (history.operation(row) != Operation.ADD) {
                answer(node, first, "read_ok", Reply.NONE);
            }
        } while (history.operation(row) != Operation.ADD);
    }

    private void answer(int from, JsonNode request, String type, long code) {
        int client = Integer.parseInt(request.path("src").asString().substring(1));
        long inReplyTo = request.path("body").path("msg_id").longValue();
        boolean hasValue = type.equals("read_ok");
        int extraFields = hasValue || code != Reply.NONE ? 1 : 0;
        clients.receive(from, new Reply(client, inReplyTo, type, code, hasValue, /* value= */ 0, extraFields), now);
    }

    /** The requests that are sent after the pause between two attempts. */
    private JsonNode repeated() {
        now += Repeats.REST;
        clients.repeat(now);
        List<JsonNode> sent = new ArrayList<>(nodes.take(0));
        sent.addAll(nodes.take(1));
        assertThat(sent).hasSize(1);
        return sent.get(0);
    }

    private int otherNode() {
        return 1 - node;
    }

    @Test
    void anAddInDoubtIsAskedForAgainAtAnotherNode() {
        answer(node, first, "error", CRASHED);
        clients.repeat(now + Repeats.REST - 1);
        assertThat(nodes.take(otherNode())).isEmpty();
        JsonNode second = repeated();
        assertThat(second.path("dest").asString()).isEqualTo("n" + otherNode());
        assertThat(second.path("src")).isNotEqualTo(first.path("src"));
        assertThat(second.path("body").path("delta")).isEqualTo(first.path("body").path("delta"));
        assertThat(second.path("body").path("key")).isEqualTo(first.path("body").path("key"));
        assertThat(second.path("body").path("key").asString()).isEqualTo("run-" + row);
        assertThat(history.outcome(row)).isEqualTo(Outcome.OPEN);
        answer(otherNode(), second, "add_ok", Reply.NONE);
        assertThat(history.outcome(row)).isEqualTo(Outcome.OK);
        assertThat(history.node(row)).as("who acknowledged it").isEqualTo(otherNode());
        assertThat(history.completed(row)).isEqualTo(now);
        assertThat(history.size()).as("one operation for each add").isEqualTo(row + 1);
        assertThat(List.of(repeats.adds(), repeats.attempts())).containsExactly(1L, 1L);
        assertThat(clients.outstanding()).isZero();
    }

    @Test
    void withoutAnotherNodeTheSameIsAskedAgain() {
        clients.suspend(otherNode(), now);
        answer(node, first, "error", CRASHED);
        assertThat(repeated().path("dest").asString()).isEqualTo("n" + node);
    }

    @Test
    void whileNobodyIsThereItWaits() {
        clients.suspend(otherNode(), now);
        clients.suspend(node, now);
        now += Repeats.REST;
        clients.repeat(now);
        assertThat(clients.outstanding()).isEqualTo(1);
        clients.admit(node);
        assertThat(repeated().path("body").path("type").asString()).isEqualTo("add");
    }

    @Test
    void lateAnswersToEarlierAttemptsAreExcusedBeforeTheEndAndAfter() {
        now += Clients.TIMEOUT;
        clients.expire(now);
        JsonNode second = repeated();
        now += Clients.TIMEOUT;
        clients.expire(now);
        JsonNode third = repeated();
        answer(node, first, "add_ok", Reply.NONE);
        assertThat(history.outcome(row)).isEqualTo(Outcome.OPEN);
        answer(third.path("dest").asString().charAt(1) - '0', third, "add_ok", Reply.NONE);
        answer(second.path("dest").asString().charAt(1) - '0', second, "add_ok", Reply.NONE);
        assertThat(history.outcome(row)).isEqualTo(Outcome.OK);
        assertThat(unsolicited.count(UnsolicitedReply.Kind.EXCUSED)).isEqualTo(2);
        answer(node, first, "add_ok", Reply.NONE);
        assertThat(unsolicited.count(UnsolicitedReply.Kind.SECOND)).as("one attempt answered twice").isEqualTo(1);
        assertThat(unsolicited.count(UnsolicitedReply.Kind.LATE)).isZero();
    }

    @Test
    void aRefusalForGoodEndsIt() {
        answer(node, first, "error", UNAVAILABLE);
        JsonNode second = repeated();
        answer(otherNode(), second, "error", MALFORMED);
        assertThat(history.outcome(row)).as("none of the attempts happened").isEqualTo(Outcome.FAIL);
        assertThat(clients.outstanding()).isZero();
    }

    @Test
    void aRefusalDoesNotUndoADoubt() {
        answer(node, first, "error", CRASHED);
        answer(otherNode(), repeated(), "error", UNAVAILABLE);
        answer(node, repeated(), "error", MALFORMED);
        assertThat(history.outcome(row)).as("the first attempt may have happened").isEqualTo(Outcome.INFO);
        assertThat(repeats.attempts()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {CRASHED, UNAVAILABLE})
    void afterAMinuteItIsGivenUp(int code) {
        Outcome known = code == CRASHED ? Outcome.INFO : Outcome.FAIL;
        answer(node, first, "error", code);
        JsonNode second = repeated();
        now = history.invoked(row) + Repeats.LIMIT;
        answer(otherNode(), second, "error", code);
        assertThat(history.outcome(row)).isEqualTo(known);
        assertThat(history.code(row)).isEqualTo(code);
        assertThat(clients.outstanding()).isZero();
    }

    @Test
    void afterAMinuteWithoutAnyNodeItIsGivenUpToo() {
        clients.suspend(0, now);
        clients.suspend(1, now);
        clients.repeat(history.invoked(row) + Repeats.LIMIT);
        assertThat(history.outcome(row)).isEqualTo(Outcome.INFO);
        assertThat(history.code(row)).isEqualTo(History.KILLED);
        assertThat(clients.outstanding()).isZero();
    }
}
