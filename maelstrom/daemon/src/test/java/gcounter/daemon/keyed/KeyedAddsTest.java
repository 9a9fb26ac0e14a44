package gcounter.daemon.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import gcounter.node.intake.Submitter;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Adds that are safe to repeat, message by message. */
class KeyedAddsTest extends ProtocolTest {
    private static final String MAIN = "g-counter/n0";
    private static final String KEYED = "g-counter/n0+keys";

    private final KeyedAdds keyedAdds = new KeyedAdds();
    private JsonNode mainValue;

    @BeforeEach
    void extend() {
        node = new NodeRig(clock, clock, 1, NodeRig.DURABLE, keyedAdds);
    }

    @Override
    protected void claim() {
        claimed(call(init()));
    }

    /** The node claims its main slot and the one for keys, and finds that the main slot is still its own. */
    private List<JsonNode> claimed(JsonNode claim) {
        mainValue = claim.get("to");
        return reply(call(reply(call(KEYED, reply(claim, ok())), ok())), found(mainValue));
    }

    private static String known(String keys) {
        return error(1000) + ",\"value\":{" + keys + "}";
    }

    /** The peer's slot, which is read before a repeat is acknowledged, holds this total. */
    private List<JsonNode> surveyed(List<JsonNode> output, long total) {
        reply(allTo("seq-kv", output).stream().filter(call -> type(call).equals("read"))
                .filter(read -> read.get("key").asString().equals(KEYED)).findFirst().orElseThrow(), error(20));
        reply(call("g-counter/n1", output), error(20));
        return reply(call("g-counter/n1+keys", output), found("p", total));
    }

    private static JsonNode cas(List<JsonNode> output) {
        return allTo("seq-kv", output).stream().filter(call -> type(call).equals("cas")).findFirst().orElseThrow();
    }

    @Test
    void acknowledgesNothingOnceItIsFenced() throws IOException {
        claim();
        JsonNode keyed = call(KEYED, addOnce(1, 10, "a"));
        JsonNode read = call(reply(call(MAIN, add(2, 5)), error(22)));
        reply(read, found("successor", 0));

        assertThat(acknowledged(reply(keyed, ok()))).isEmpty();

        node.flusher().abandon("fenced");
        assertThat(node.takeOutput()).extracting(message -> code(message.get("body"))).containsExactly(13, 13);
    }

    @Test
    void commitsKeysBesideTheOtherAdds() {
        claim();
        JsonNode plain = call(MAIN, add(1, 5));
        assertThat(plain.has("keys")).isFalse();
        JsonNode first = call(KEYED, addOnce(2, 10, "first"));
        addOnce(3, 3, "a");
        addOnce(4, 4, "b");
        JsonNode second = call(reply(first, ok()));
        assertThat(total(second)).isEqualTo(17);
        assertThat(second.get("keys").toString()).isEqualTo("{\"a\":3,\"b\":4}");
        assertThat(acknowledged(reply(second, ok()))).containsExactly(3L, 4L);
        assertThat(acknowledged(reply(plain, ok()))).containsExactly(1L);
        assertThat(value()).isEqualTo(22);
        assertThat(node.flusher().isSettled()).isTrue();
        assertThat(node.flusher().stats().adds()).isEqualTo(4);
    }

    @Test
    void takesANewTokenForItsSlotWhenItOffersATotalAgain() {
        JsonNode main = call(init());
        JsonNode first = takeOver(call(KEYED, reply(main, ok())), found("older", 5));
        JsonNode second = takeOver(first, found("other", 5));
        assertThat(second.get("to")).isNotEqualTo(first.get("to"));
        reply(call(MAIN, reply(second, ok())), found(main.get("to")));

        assertThat(call(KEYED, addOnce(1, 3, "a")).get("from")).isEqualTo(second.get("to"));
        assertThat(call(MAIN, add(2, 1)).get("from")).isEqualTo(main.get("to"));
    }

    @Test
    void waitsForTheCommitOfAKeyEvenWithLocalAcknowledgement() {
        node = new NodeRig(clock, clock, 1, NodeRig.LOCAL, keyedAdds);
        claim();
        List<JsonNode> output = addOnce(1, 5, "a");
        assertThat(acknowledged(output)).isEmpty();
        assertThat(value()).isZero();
        assertThat(acknowledged(reply(call(output), ok()))).containsExactly(1L);
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void acknowledgesARepeatAfterTheFenceAndCommitsTheRest() {
        claim();
        JsonNode busy = call(addOnce(1, 1, "first"));
        addOnce(2, 3, "a");
        addOnce(3, 4, "b");
        addOnce(4, 5, "c");
        JsonNode group = call(reply(busy, ok()));
        List<JsonNode> output = reply(group, known("\"a\":3,\"b\":9"));
        assertThat(allTo("c1", output)).isEmpty();
        JsonNode fence = call(output);
        assertThat(fence.get("from")).isEqualTo(group.get("from"));
        assertThat(total(fence)).isEqualTo(1);
        assertThat(fence.get("to").get("fence").longValue()).isEqualTo(1);
        assertThat(fence.has("keys")).isFalse();
        output = reply(fence, ok());
        assertThat(acknowledged(output)).isEmpty();
        JsonNode conflict = answer(output);
        assertThat(conflict.get("in_reply_to").longValue()).isEqualTo(3);
        assertThat(code(conflict)).isEqualTo(22);
        assertThat(conflict.get("text").stringValue()).contains("\"b\"").contains("an add of 9").contains("nothing");
        JsonNode rest = cas(output);
        assertThat(rest.get("from")).isEqualTo(fence.get("to"));
        assertThat(rest.get("to").toString()).contains("\"total\":6,\"fence\":1");
        assertThat(rest.get("keys").toString()).isEqualTo("{\"c\":5}");
        assertThat(acknowledged(reply(rest, ok()))).containsExactly(4L);
        assertThat(value()).isEqualTo(6);
        assertThat(acknowledged(surveyed(output, 3))).as("reads show it from here on").containsExactly(2L);
        assertThat(value()).isEqualTo(9);
        assertThat(keyedAdds.repeated()).isEqualTo(1);
    }

    @Test
    void dropsARepeatThatTimedOut() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        List<JsonNode> output = reply(call(reply(group, known("\"a\":3"))), ok());
        assertThat(node.flusher().isSettled()).isFalse();
        clock.advanceMillis(4_000);
        assertThat(code(answer(node.turn()))).isZero();
        assertThat(allTo("c1", surveyed(output, 3))).isEmpty();
        assertThat(node.flusher().isSettled()).isTrue();
    }

    @Test
    void commitsTheRestOfARefusedGroupBeforeNewRepeats() {
        claim();
        JsonNode busy = call(addOnce(1, 1, "first"));
        addOnce(2, 3, "a");
        addOnce(3, 4, "b");
        JsonNode group = call(reply(busy, ok()));
        addOnce(4, 5, "c");
        JsonNode fence = call(reply(group, known("\"a\":3")));
        JsonNode rest = cas(reply(fence, ok()));
        assertThat(rest.get("keys").toString()).isEqualTo("{\"b\":4}");
        assertThat(call(KEYED, reply(rest, ok())).get("keys").toString()).isEqualTo("{\"c\":5}");
    }

    @Test
    void countsARefusedCommitThatSucceedsBeforeTheFence() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        JsonNode fence = call(reply(group, known("\"a\":3")));
        JsonNode read = call(reply(fence, error(22)));
        assertThat(acknowledged(reply(read, found(group.get("to"))))).containsExactly(1L);
        assertThat(value()).isEqualTo(3);
    }

    @Test
    void recognisesItsFenceAndRaisesAFailedOneAgain() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        JsonNode fence = call(reply(group, known("\"a\":3")));
        JsonNode read = call(reply(fence, error(22)));
        JsonNode again = call(reply(read, found(fence.get("from"))));
        assertThat(again.get("to")).isEqualTo(fence.get("to"));
        read = call(reply(again, error(22)));
        assertThat(acknowledged(surveyed(reply(read, found(again.get("to"))), 3))).containsExactly(1L);
        assertThat(value()).isEqualTo(3);
    }

    /** A late copy of a refused commit would succeed on such a value once its key has expired, and count twice. */
    @Test
    void neverReturnsToAValueThatARefusedCommitStartsFrom() {
        claim();
        JsonNode first = call(addOnce(1, 3, "a"));
        JsonNode fence = call(reply(first, known("\"a\":3")));
        assertThat(acknowledged(surveyed(reply(fence, ok()), 3))).containsExactly(1L);
        JsonNode second = call(addOnce(2, 4, "b"));
        fence = call(reply(second, known("\"b\":4")));
        assertThat(fence.get("to")).isNotEqualTo(first.get("from")).isNotEqualTo(second.get("from"));
        assertThat(acknowledged(surveyed(reply(fence, ok()), 7))).containsExactly(2L);
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void repeatsAFailedCommitWithTheSameKeys() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        addOnce(3, 7, "b");
        JsonNode read = call(reply(group, error(22)));
        assertThat(type(read)).isEqualTo("read");
        JsonNode again = call(reply(read, found(group.get("from"))));
        assertThat(again.get("to")).isEqualTo(group.get("to"));
        assertThat(again.get("keys")).isEqualTo(group.get("keys"));
        read = call(reply(again, error(22)));
        assertThat(acknowledged(reply(read, found(again.get("to"))))).containsExactly(1L);
    }

    @Test
    void stopsWhenItTookTheSlotFromItsSuccessor() {
        JsonNode confirmation = call(reply(call(KEYED, reply(call(init()), ok())), ok()));
        addOnce(1, 3, "a");
        assertThat(reply(confirmation, found("successor", 0))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process has claimed the slot");
    }

    @Test
    void sendsNoKeyThatExpiredDuringARead() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        JsonNode read = call(reply(group, error(22)));
        clock.advanceMillis(4_000);
        node.turn();
        assertThat(cas(reply(read, found(group.get("from")))).has("keys")).isFalse();
    }

    @Test
    void keepsRoomForAGroupUntilItIsRefused() {
        claim();
        long half = 1L << 62;
        JsonNode group = call(addOnce(1, half, "a"));
        assertThat(code(answer(add(2, half)))).isEqualTo(12);
        reply(call(reply(group, known("\"a\":3"))), ok());
        assertThat(total(call(add(3, half)))).isEqualTo(half);
    }

    @Test
    void writesNoLostSlotIfItHasBeenReplaced() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));

        JsonNode check = call(MAIN, reply(group, error(20)));

        assertThat(reply(check, found("earlier", 0))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process");
    }

    @Test
    void aFenceCreatesALostSlotOnlyAfterACheckOfTheMainSlot() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        JsonNode fence = call(reply(group, known("\"a\":3")));
        assertThat(fence.has("create_if_not_exists")).isFalse();

        JsonNode read = call(KEYED, reply(fence, error(20)));
        JsonNode check = call(MAIN, reply(read, error(20)));
        JsonNode creation = call(KEYED, reply(check, found(mainValue)));

        assertThat(creation.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(creation.get("to")).isEqualTo(fence.get("to"));
        assertThat(acknowledged(surveyed(reply(creation, ok()), 3))).containsExactly(1L);
    }

    @Test
    void recreatesALostSlotWithTheKeys() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        JsonNode check = call(MAIN, reply(group, error(20)));
        JsonNode again = call(reply(check, found(mainValue)));
        assertThat(again.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(again.get("keys")).isEqualTo(group.get("keys"));
        JsonNode fence = call(reply(again, known("\"a\":3")));
        assertThat(fence.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(acknowledged(surveyed(reply(fence, ok()), 3))).containsExactly(1L);
    }

    @Test
    void changesTheSlotForAZeroWithAKey() {
        claim();
        JsonNode group = call(addOnce(1, 0, "a"));
        assertThat(group.get("to")).isNotEqualTo(group.get("from"));
        assertThat(total(group)).isZero();
        assertThat(acknowledged(reply(group, ok()))).containsExactly(1L);
    }

    @Test
    void answersARepeatWithTheFirstAddOfItsKey() {
        claim();
        JsonNode busy = call(addOnce(1, 1, "first"));
        addOnce(2, 3, "a");
        addOnce(3, 3, "a");
        addOnce(4, 4, "b");
        JsonNode group = call(reply(busy, ok()));
        assertThat(group.get("keys").toString()).isEqualTo("{\"a\":3,\"b\":4}");
        addOnce(5, 4, "b");
        addOnce(6, 9, "b");
        List<JsonNode> output = reply(group, ok());
        assertThat(acknowledged(output)).containsExactly(2L, 3L, 4L, 5L);
        assertThat(allTo("c1", output)).filteredOn(body -> body.has("code")).singleElement()
                .satisfies(conflict -> assertThat(code(conflict)).isEqualTo(22));
        assertThat(allTo("seq-kv", output)).isEmpty();
        assertThat(value()).isEqualTo(8);
        assertThat(keyedAdds.repeated()).isEqualTo(2);
    }

    @Test
    void dropsAnAddThatIsAboutToExpire() {
        claim();
        JsonNode busy = call(addOnce(1, 1, "first"));
        addOnce(2, 3, "a");
        clock.advanceMillis(3_950);
        addOnce(3, 4, "b");
        List<JsonNode> output = reply(busy, ok());
        assertThat(allTo("c1", output)).extracting(body -> body.path("code").asInt(-1)).containsExactly(-1, 0);
        assertThat(cas(output).get("keys").toString()).isEqualTo("{\"b\":4}");
    }

    @Test
    void commitsAtMostAHundredKeysAtOnce() {
        claim();
        JsonNode busy = call(addOnce(1, 1, "first"));
        for (int i = 0; i < 130; i++) {
            addOnce(10 + i, 1, "k" + i);
        }
        JsonNode group = call(reply(busy, ok()));
        assertThat(group.get("keys")).hasSize(100);
        List<JsonNode> output = reply(group, ok());
        assertThat(acknowledged(output)).hasSize(100);
        assertThat(call(KEYED, output).get("keys")).hasSize(30);
    }

    @Test
    void givesUpAKeyAfterFourSecondsAndSendsItNoMore() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        addOnce(2, 4, "b");
        clock.advanceMillis(2_000);
        addOnce(3, 5, "c");
        clock.advanceMillis(2_000);
        List<JsonNode> output = node.turn();
        assertThat(allTo("c1", output)).hasSize(2).allSatisfy(message -> {
            assertThat(code(message)).isZero();
            assertThat(message.get("text").stringValue()).contains("same key");
        });
        JsonNode fence = call(KEYED, output);
        assertThat(fence.get("from")).isEqualTo(group.get("from"));
        assertThat(fence.get("to").toString()).contains("\"total\":0,\"fence\":1");
        JsonNode next = call(reply(fence, ok()));
        assertThat(next.get("keys").toString()).isEqualTo("{\"c\":5}");
        assertThat(acknowledged(reply(next, ok()))).containsExactly(3L);
        assertThat(value()).isEqualTo(5);
    }

    @Test
    void countsAGivenUpCommitThatHasHappened() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a"));
        clock.advanceMillis(4_000);
        JsonNode fence = call(KEYED, node.turn());
        assertThat(reply(group, ok())).as("too late to be believed").isEmpty();
        JsonNode read = call(reply(fence, error(22)));
        assertThat(reply(read, found(group.get("to")))).isEmpty();
        assertThat(value()).isEqualTo(3);
        assertThat(node.flusher().isSettled()).isTrue();
    }

    @Test
    void servesEarlyRequestsAfterTheClaim() {
        JsonNode claim = call(init());
        assertThat(addOnce(1, 5, "a")).isEmpty();
        JsonNode group = call(claimed(claim));
        assertThat(acknowledged(reply(group, ok()))).containsExactly(1L);
    }

    @Test
    void answersWaitingAddsAtTheEnd() throws IOException {
        claim();
        addOnce(1, 3, "a");
        addOnce(2, 4, "b");
        assertThat(node.flusher().isSettled()).isFalse();
        node.flusher().abandon("the end");
        assertThat(allTo("c1", node.takeOutput())).hasSize(2)
                .allSatisfy(body -> assertThat(code(body)).isEqualTo(13));
    }

    @Test
    void rejectsAddsPastTheRange() {
        claim();
        JsonNode refusal = answer(reply(call(addOnce(1, Long.MAX_VALUE, "a")), found("p", 0)));
        assertThat(code(refusal)).isEqualTo(12);
        assertThat(refusal.get("text").stringValue()).contains("nothing was added");
        assertThat(call(addOnce(2, 5, "a")).get("keys").toString()).isEqualTo("{\"a\":5}");
    }

    @Test
    void answersAnAddWithoutRoomOnceWhenItsLookUpIsLate() {
        claim();
        JsonNode lookUp = call(addOnce(1, Long.MAX_VALUE, "a"));
        clock.advanceMillis(4_000);
        assertThat(code(answer(node.turn()))).isZero();
        addOnce(2, 5, "b");
        List<JsonNode> output = reply(lookUp, found("p", 0));
        assertThat(allTo("c1", output)).isEmpty();
        assertThat(total(cas(output))).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a\n", "\u00e4", "\ud800"})
    void rejectsAnInvalidKey(String key) {
        claim();
        assertThat(code(answer(addOnce(1, 5, key)))).isEqualTo(12);
        assertThat(code(answer(addOnce(2, 5, "k".repeat(Submitter.MAX_KEY + 1))))).isEqualTo(12);
        assertThat(call(addOnce(3, 5, "k".repeat(Submitter.MAX_KEY))).has("keys")).isTrue();
    }

    @Test
    void includesItsOwnSlotInAFreshRead() {
        claim();
        JsonNode group = call(addOnce(1, 3, "a")); // happens; its answer is late, and another node sees the key
        List<JsonNode> survey = reply(call(freshRead(2)), "\"type\":\"write_ok\"");
        reply(call(MAIN, survey), found(mainValue));
        reply(call("g-counter/n1", survey), error(20));
        reply(call("g-counter/n1+keys", survey), error(20));
        List<JsonNode> output = reply(call(KEYED, survey), found(group.get("to")));
        assertThat(answer(output).get("value").longValue()).isEqualTo(3);
        assertThat(value()).isEqualTo(3);
        assertThat(acknowledged(reply(group, ok()))).containsExactly(1L);
        assertThat(value()).isEqualTo(3);
    }

    @Test
    void answersAnEarlyFreshReadAfterTheClaim() {
        JsonNode claim = call(init());
        assertThat(freshRead(2)).isEmpty();
        assertThat(call(claimed(claim)).get("key").stringValue()).isEqualTo("g-counter/n0/barrier");
    }

    @Test
    void repeatsTheLookUpOfAKey() {
        JsonNode again = retry(reply(lookUpAKey(), error(22)));

        assertThat(type(again)).isEqualTo("read");
        assertThat(again.get("keys").has("a")).isTrue();
    }

    @Test
    void slowsDownWhileEveryLookUpFails() {
        assertSlowsDown(lookUpAKey());
    }

    /** The counter has no room for the second add, so the node asks whether it is a repeat. */
    private JsonNode lookUpAKey() {
        claim();
        reply(call(addOnce(1, Long.MAX_VALUE, "a")), ok());
        return call(addOnce(2, Long.MAX_VALUE, "a"));
    }
}
