package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The node's protocol towards clients and seq-kv, message by message. */
class FlusherTest extends ProtocolTest {
    @Test
    void claimsANewSlotInOneRoundTrip() {
        List<JsonNode> output = init();
        assertThat(type(answer(output))).isEqualTo("init_ok");
        JsonNode claim = call(output);
        assertThat(type(claim)).isEqualTo("cas");
        assertThat(claim.get("key").stringValue()).isEqualTo("g-counter/n0");
        assertThat(claim.get("from").isNull()).isTrue();
        assertThat(total(claim)).isZero();
        assertThat(claim.get("create_if_not_exists").booleanValue()).isTrue();
    }

    @Test
    void claimsAnExistingSlotWithItsTotal() {
        JsonNode claim = call(init());
        JsonNode read = call(reply(claim, error(22)));
        assertThat(type(read)).isEqualTo("read");
        String old = "{\"owner\":\"older\",\"total\":40,\"extra\":1}";
        JsonNode cas = call(reply(read, found(old)));
        assertThat(cas.get("from").toString()).isEqualTo(old);
        assertThat(total(cas)).isEqualTo(40);
        assertThat(cas.get("to").get("owner")).isEqualTo(claim.get("to").get("owner"));
        // What the predecessor knew of the peers is read back before anyone is served.
        JsonNode survey = call(reply(cas, ok()));
        assertThat(survey.get("key").stringValue()).isEqualTo("g-counter/n1");
        assertThat(read(7)).isEmpty();
        List<JsonNode> output = reply(survey, found("p", 2));
        assertThat(answer(output).get("value").longValue()).isEqualTo(42);
    }

    @Test
    void ignoresAStateFromBeforeAnotherProcessClaimedTheSlot() {
        JsonNode create = call(init());
        JsonNode read = call(reply(create, error(22)));
        JsonNode cas = call(reply(read, found("p", 5)));
        JsonNode again = call(reply(cas, error(22)));
        // The first claim did happen, before p's, and this is the state from then.
        JsonNode third = call(reply(again, found(create.get("to"))));
        assertThat(total(third)).isEqualTo(5);
        // The second CAS has happened, but the third has renewed the token.
        JsonNode fourth = call(reply(call(reply(third, error(22))), found(cas.get("to"))));
        assertThat(fourth.get("from")).isEqualTo(cas.get("to"));
        JsonNode survey = call(reply(fourth, ok()));
        reply(survey, error(20));
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void writesAUniqueBarrierBeforeAFreshRead() {
        node = new NodeRig(clock, 1, NodeRig.FRESH);
        claim();
        JsonNode barrier = call(read(1));
        assertThat(type(barrier)).isEqualTo("write");
        assertThat(read(2)).isEmpty(); // waits for the next round
        List<JsonNode> survey = reply(barrier, "\"type\":\"write_ok\"");
        assertThat(reply(call("g-counter/n0", survey), error(20))).isEmpty();
        List<JsonNode> output = reply(call("g-counter/n1", survey),
                found("p", 2));
        assertThat(answer(output).get("in_reply_to").intValue()).isEqualTo(1);
        assertThat(answer(output).get("value").longValue()).isEqualTo(2);
        JsonNode next = call(output);
        assertThat(next.get("key")).isEqualTo(barrier.get("key"));
        assertThat(next.get("value")).isNotEqualTo(barrier.get("value"));
        clock.advanceMillis(4_010);
        JsonNode givenUp = allTo("c1", node.turn()).get(0);
        assertThat(givenUp.get("in_reply_to").intValue()).isEqualTo(2);
        assertThat(code(givenUp)).isZero();
    }

    @Test
    void stopsWhenAFreshReadFindsAnotherOwner() throws IOException {
        node = new NodeRig(clock, 1, NodeRig.FRESH);
        claim();
        List<JsonNode> survey =
                reply(call(read(1)), "\"type\":\"write_ok\"");
        assertThat(reply(call("g-counter/n0", survey),
                found("next", 10))).isEmpty();
        assertThat(allTo("c1", reply(call("g-counter/n1", survey), error(20)))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process").contains("next");
        node.flusher().abandon("replaced");
        assertThat(code(answer(node.takeOutput()))).isEqualTo(13);
    }

    @Test
    void acknowledgesNothingLocallyOnceFenced() throws IOException {
        node = new NodeRig(clock, 1, NodeRig.LOCAL);
        claim();
        JsonNode commit = call(add(1, 5));
        JsonNode read = call(reply(commit, error(22)));
        node.read(NodeRig.line("seq-kv", "{" + found("next", 0) + ",\"in_reply_to\":" + read.get("msg_id") + "}"));
        assertThat(acknowledged(add(2, 5))).isEmpty();
        assertThat(node.flusher().failure()).contains("next");
        node.flusher().abandon("fenced");
        assertThat(code(answer(node.takeOutput()))).isEqualTo(13);
    }

    @Test
    void rejectsFreshReadsPastTheLimit() {
        node = new NodeRig(clock, 1, NodeRig.FRESH);
        claim();
        for (int i = 0; i < NodeRig.MAX_WAITING; i++) {
            assertThat(allTo("c1", read(i))).isEmpty();
        }
        assertThat(code(answer(read(1000)))).isEqualTo(11);
    }

    @Test
    void sendsNoRejectionAfterFiveSeconds() {
        claim();
        node.read(request("echo", 1, ""));
        clock.advanceMillis(5_000);
        assertThat(allTo("c1", node.turn())).isEmpty();
    }

    @Test
    void acceptsAnAnswerAfterADayOfSilence() {
        claim();
        JsonNode commit = call(add(1, 5));
        for (int i = 0; i < 1000; i++) {
            clock.advanceMillis(60_000);
            for (JsonNode call : allTo("seq-kv", node.turn())) {
                commit = type(call).equals("cas") ? call : commit;
            }
        }
        reply(commit, ok());
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void stopsWhenItsKeyHoldsNoSlot() {
        JsonNode read = call(reply(call(init()), error(22)));
        reply(read, found(17));
        assertThat(node.flusher().failure()).contains("17").contains("g-counter/n0");
    }

    @Test
    void acknowledgesCommittedAddsInGroups() {
        claim();
        JsonNode first = call(add(1, 5));
        assertThat(total(first)).isEqualTo(5);
        assertThat(add(2, 1)).isEmpty();
        assertThat(add(3, 1)).isEmpty();
        List<JsonNode> output = reply(first, ok());
        assertThat(acknowledged(output)).containsExactly(1L);
        JsonNode second = call(output);
        assertThat(second.get("from")).isEqualTo(first.get("to"));
        assertThat(total(second)).isEqualTo(7);
        assertThat(value()).isEqualTo(5);
        assertThat(acknowledged(reply(second, ok()))).containsExactly(2L, 3L);
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void acknowledgesAZeroWithoutACommit() {
        claim();
        assertThat(acknowledged(add(1, 0))).containsExactly(1L);
    }

    @Test
    void acknowledgesAtOnceWithLocalAcknowledgement() {
        node = new NodeRig(clock, 1, NodeRig.LOCAL);
        claim();
        List<JsonNode> output = add(1, 5);
        assertThat(acknowledged(output)).containsExactly(1L);
        assertThat(value()).isEqualTo(5);
        assertThat(total(call(output))).isEqualTo(5);
        assertThat(acknowledged(add(2, 5))).containsExactly(2L);
        assertThat(value()).isEqualTo(10);
    }

    @Test
    void servesEarlyRequestsAfterTheClaim() {
        JsonNode claim = call(init());
        assertThat(add(1, 5)).isEmpty();
        assertThat(read(2)).isEmpty();
        List<JsonNode> output = reply(claim, ok());
        JsonNode commit = call(output);
        assertThat(total(commit)).isEqualTo(5);
        assertThat(answer(output).get("value").longValue()).isZero();
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(1L);
    }

    @Test
    void rejectsAnEarlyAddPastTheRange() {
        JsonNode read = call(reply(call(init()), error(22)));
        add(1, 5);
        add(2, 2);
        JsonNode cas = call(reply(read,
                found("o", 9223372036854775803L)));
        List<JsonNode> output = reply(call(reply(cas, ok())), error(20));
        JsonNode refusal = answer(output);
        assertThat(refusal.get("in_reply_to").longValue()).isEqualTo(1);
        assertThat(code(refusal)).isEqualTo(12);
        assertThat(acknowledged(reply(call(output), ok()))).containsExactly(2L);
        assertThat(value()).isEqualTo(9223372036854775805L);
    }

    @Test
    void repeatsALostCommitAndCountsItOnce() {
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(node.turn()).isEmpty();
        clock.advanceMillis(600);
        JsonNode again = call(node.turn());
        assertThat(again.get("from")).isEqualTo(commit.get("from"));
        assertThat(again.get("to")).isEqualTo(commit.get("to"));
        // The store had executed the first one, so the second fails. A read shows that.
        JsonNode read = call(reply(again, error(22)));
        assertThat(type(read)).isEqualTo("read");
        List<JsonNode> output = reply(read, found(commit.get("to")));
        assertThat(acknowledged(output)).containsExactly(1L);
        assertThat(value()).isEqualTo(5);
        assertThat(reply(commit, ok())).isEmpty(); // the late answer
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void replacesTheReadAfterAFailedCommitByTheNextCommit() {
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(add(2, 6)).isEmpty();
        JsonNode next = call(reply(commit, error(22)));
        assertThat(next.get("from")).isEqualTo(commit.get("to"));
        assertThat(total(next)).isEqualTo(11);
        assertThat(value()).isZero();
        assertThat(acknowledged(reply(next, ok()))).containsExactly(1L, 2L);
        assertThat(value()).isEqualTo(11);
    }

    @Test
    void readsTheSlotAfterTwoFailedCommits() {
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(add(2, 6)).isEmpty();
        JsonNode next = call(reply(commit, error(22)));
        JsonNode read = call(reply(next, error(22)));
        assertThat(type(read)).isEqualTo("read");
        JsonNode retry = call(reply(read, found(commit.get("from"))));
        assertThat(retry.get("from")).isEqualTo(commit.get("from"));
        assertThat(retry.get("to")).isEqualTo(next.get("to"));
        assertThat(acknowledged(reply(retry, ok()))).containsExactly(1L, 2L);
    }

    @Test
    void repeatsACommitWhenTheSlotHoldsTheOldTotal() {
        claim();
        JsonNode commit = call(add(1, 5));
        JsonNode read = call(reply(commit, error(22)));
        JsonNode retry = call(reply(read, found(commit.get("from"))));
        assertThat(retry.get("from")).isEqualTo(commit.get("from"));
        assertThat(retry.get("to")).isEqualTo(commit.get("to"));
        assertThat(retry.get("msg_id")).isNotEqualTo(commit.get("msg_id"));
        assertThat(acknowledged(reply(retry, ok()))).containsExactly(1L);
    }

    @Test
    void recreatesALostSlot() {
        claim();
        reply(call(add(1, 5)), ok());
        JsonNode commit = call(add(2, 6));
        JsonNode recreate = call(reply(commit, error(20)));
        assertThat(recreate.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(total(recreate)).isEqualTo(11);
        assertThat(acknowledged(reply(recreate, ok()))).containsExactly(2L);
    }

    @Test
    void commitsFromAnyLowerTotalOfItsOwn() {
        claim();
        reply(call(add(1, 5)), ok());
        JsonNode commit = call(add(2, 6));
        JsonNode recreate = call(reply(commit, error(20)));
        JsonNode read = call(reply(recreate, error(22)));
        String revived = "{\"owner\":" + commit.get("to").get("owner") + ",\"total\":0}";
        JsonNode retry = call(reply(read, found(revived)));
        assertThat(retry.get("from").toString()).isEqualTo(revived);
        assertThat(total(retry)).isEqualTo(11);
        assertThat(acknowledged(reply(retry, ok()))).containsExactly(2L);
    }

    @Test
    void acknowledgesNothingOnceFenced() throws IOException {
        claim();
        JsonNode commit = call(add(1, 5));
        JsonNode read = call(reply(commit, error(22)));
        List<JsonNode> output = reply(read, found("another", 5));
        assertThat(acknowledged(output)).isEmpty();
        assertThat(node.flusher().failure()).contains("another process has claimed");
        node.flusher().abandon(node.flusher().failure());
        JsonNode answer = answer(node.takeOutput());
        assertThat(code(answer)).isEqualTo(13);
        assertThat(answer.get("in_reply_to").intValue()).isEqualTo(1);
    }

    @Test
    void answersAnAddWithOneIndefiniteErrorAfterFourSeconds() {
        claim();
        JsonNode commit = call(add(1, 5));
        clock.advanceMillis(3_990);
        assertThat(allTo("c1", node.turn())).isEmpty();
        clock.advanceMillis(20);
        JsonNode answer = answer(node.turn());
        assertThat(code(answer)).isZero();
        List<JsonNode> output = reply(commit, ok());
        assertThat(allTo("c1", output)).isEmpty();
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void answersEarlyRequestsWithADefiniteErrorAfterFourSeconds() {
        JsonNode claim = call(init());
        add(1, 5);
        read(2);
        clock.advanceMillis(4_010);
        List<JsonNode> answers = allTo("c1", node.turn());
        assertThat(answers).hasSize(2).allSatisfy(body -> assertThat(code(body)).isEqualTo(11));
        reply(claim, ok());
        assertThat(value()).isZero();
    }

    @Test
    void sendsNoReplyAfterFiveSeconds() {
        claim();
        add(1, 5);
        node.read(request("read", 2, ""));
        clock.advanceMillis(5_010); // the process was stopped for a while
        assertThat(allTo("c1", node.turn())).isEmpty();
    }

    @Test
    void repeatsACallAfterAnIndefiniteError() {
        claim();
        JsonNode commit = call(add(1, 5));
        assertThat(reply(commit, error(0))).isEmpty();
        assertThat(reply(commit, error(11))).isEmpty();
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(1L);
    }

    @Test
    void repeatsNoCallWithoutLoss() {
        claim();
        for (int i = 0; i < 200; i++) {
            JsonNode commit = call(add(i, 1));
            for (int ms = 0; ms < 8; ms++) {
                clock.advanceMillis(1);
                allTo("seq-kv", node.turn()).forEach(call -> reply(call, found(17)));
            }
            reply(commit, ok());
        }
        assertThat(node.flusher().stats().resent()).isZero();
    }

    @Test
    void looksUpPeersAndMergesTheirTotals() {
        claim();
        clock.advanceMillis(1_000);
        JsonNode lookup = call(node.turn());
        assertThat(lookup.get("key").stringValue()).isEqualTo("g-counter/n1");
        reply(lookup, found("x", 30));
        assertThat(value()).isEqualTo(30);
        clock.advanceMillis(1_000);
        JsonNode stale = call(node.turn());
        reply(stale, found("x", 20));
        assertThat(value()).isEqualTo(30);
    }

    @Test
    void usesOtherMessageIdsThanAnEarlierProcess() {
        JsonNode first = call(init());
        node = new NodeRig(clock, 2, NodeRig.DURABLE);
        JsonNode second = call(init());
        assertThat(Math.abs(first.get("msg_id").longValue() - second.get("msg_id").longValue()))
                .isGreaterThan(1L << 30);
        assertThat(first.get("to").get("owner")).isNotEqualTo(second.get("to").get("owner"));
    }
}
