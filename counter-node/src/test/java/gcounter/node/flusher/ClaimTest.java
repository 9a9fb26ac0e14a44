package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** How a process comes to hold its slot, whatever the store and an earlier process do meanwhile. */
class ClaimTest extends ProtocolTest {
    @Test
    void claimsAgainWhenTheStoreHasLostTheSlot() {
        JsonNode claim = call(init());
        JsonNode read = call(reply(claim, error(22)));
        JsonNode again = call(reply(read, error(20)));
        assertThat(again.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(total(again)).isZero();
        assertThat(again.get("to")).isNotEqualTo(claim.get("to"));
        reply(again, ok());
        assertThat(value()).isZero();
    }

    /** The first take-over has happened, and its answer is lost. Its value would revive the other process's CAS. */
    @Test
    void takesANewTokenWhenItOffersATotalAgain() {
        JsonNode first = takeOver(call(init()), found("older", 5));
        JsonNode second = takeOver(first, found("other", 5));
        JsonNode third = takeOver(second, found("another", 5));

        assertThat(List.of(first, second, third)).extracting(cas -> cas.get("to")).doesNotHaveDuplicates();
        assertThat(total(third)).isEqualTo(5);
    }

    @Test
    void commitsConfirmsAndRecreatesItsSlotWithTheRenewedToken() {
        JsonNode creation = call(init());
        JsonNode claim = takeOver(creation, found("older", 0));
        JsonNode token = claim.get("to").get("owner");
        assertThat(token).isNotEqualTo(creation.get("to").get("owner"));
        reply(call(reply(claim, ok())), error(20));

        JsonNode commit = call(add(1, 5));
        assertThat(commit.get("from")).isEqualTo(claim.get("to"));
        JsonNode recreation = call(reply(commit, error(20)));
        assertThat(recreation.get("to").get("owner")).isEqualTo(token);
        JsonNode read = call(reply(recreation, error(22)));
        assertThat(acknowledged(reply(read, found(commit.get("to"))))).containsExactly(1L);
    }

    /** A stated limit: the store loses the slot, and a late copy of the claim's first CAS creates it. */
    @Test
    void stopsAtItsOwnValueWithAnEarlierToken() {
        JsonNode creation = call(init());
        reply(call(reply(takeOver(creation, found("older", 0)), ok())), error(20));

        JsonNode read = call(reply(call(add(1, 5)), error(22)));

        assertThat(reply(read, found(creation.get("to")))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process has claimed");
    }

    @Test
    void inheritsNothingWhenAnEarlierTransmissionOfTheClaimHasSucceeded() {
        JsonNode claim = call(init());
        JsonNode read = call(reply(claim, error(22)));
        assertThat(reply(read, found(claim.get("to")))).as("reads of the peers' slots").isEmpty();
        assertThat(call(add(1, 5)).get("from")).isEqualTo(claim.get("to"));
    }

    /** A process that shared its token with another would take that one's value for its own, and go on beside it. */
    @Test
    void stopsForEachOfSeveralSuccessors() {
        for (long successor = 2; successor <= 5; successor++) {
            node = new NodeRig(clock, successor, NodeRig.DURABLE);
            JsonNode claimed = call(init()).get("to");
            for (long earlier = 1; earlier < successor; earlier++) {
                node = new NodeRig(clock, earlier, NodeRig.DURABLE);
                claim();
                reply(call(reply(call(add(1, 5)), error(22))), found(claimed));
                assertThat(node.flusher().failure()).as("process %d after the claim of %d", earlier, successor)
                        .contains("another process has claimed");
            }
        }
    }

    /** A predecessor that took no add may still have answered reads with its peers' totals. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsItsPeersAfterAPredecessorWithoutAdds(boolean answerIsLost) {
        JsonNode cas = call(reply(call(reply(call(init()), error(22))), found("older", 0)));
        JsonNode next = call(reply(cas, answerIsLost ? error(22) : ok()));
        if (answerIsLost) {
            next = call(reply(next, found(cas.get("to"))));
        }
        assertThat(node.flusher().isReady()).isFalse();
        reply(next, found("peer", 7));
        assertThat(node.flusher().isReady()).isTrue();
        clock.advanceMillis(300);
        assertThat(allTo("n1", node.turn())).as("gossip of what it has read").hasSize(1);
        assertThat(value()).isEqualTo(7);
    }

    @Test
    void readsAgainWhenTheSlotHasChanged() {
        JsonNode read = call(reply(call(init()), error(22)));
        JsonNode cas = call(reply(read, found("older", 40)));
        JsonNode second = call(reply(cas, error(22)));
        assertThat(type(second)).isEqualTo("read");
        JsonNode next = call(reply(second, found("older", 41)));
        assertThat(total(next)).isEqualTo(41);
    }

    @Test
    void keepsTheLargerTotalWhenTheStoreGoesBackDuringAClaim() {
        JsonNode cas = call(reply(call(reply(call(init()), error(22))), found("older", 40)));
        JsonNode again = call(reply(call(reply(cas, error(22))), found("older", 30)));
        assertThat(again.get("from").get("total").longValue()).isEqualTo(30);
        assertThat(total(again)).isEqualTo(40);
    }

    @Test
    void claimsASlotWhoseTotalIsZero() {
        JsonNode read = call(reply(call(init()), error(22)));
        JsonNode cas = call(reply(read, found("older", 0)));
        assertThat(type(cas)).isEqualTo("cas");
        assertThat(node.flusher().failure()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"owner\":\"older\"}", "{\"total\":5}", "{\"owner\":1,\"total\":5}",
        "{\"owner\":\"older\",\"total\":-1}", "{\"owner\":\"older\",\"total\":-2}",
        "{\"owner\":\"older\",\"total\":5.0}", "{\"owner\":\"older\",\"total\":9223372036854775808}",
        "{\"owner\":\"older\",\"total\":5,\"slots\":1e10}", "{\"owner\":\"older\",\"total\":5,\"slots\":\"2\"}"})
    void stopsAtWhatIsNoSlot(String value) {
        reply(call(reply(call(init()), error(22))), found(value));
        assertThat(node.flusher().failure()).contains("no slot of this counter");
    }

    @Test
    void recreatesALostSlotWhoseTotalIsInDoubt() {
        claim();
        JsonNode read = call(reply(call(add(1, 5)), error(22)));
        JsonNode recreate = call(reply(read, error(20)));
        assertThat(recreate.get("create_if_not_exists").booleanValue()).isTrue();
        assertThat(recreate.get("from").isNull()).isTrue();
        assertThat(total(recreate)).isEqualTo(5);
        assertThat(acknowledged(reply(recreate, ok()))).containsExactly(1L);
    }

    @Test
    void acknowledgesADoubtfulCommitThatAReadConfirms() {
        claim();
        JsonNode commit = call(add(1, 5));
        JsonNode read = call(reply(commit, error(22)));
        assertThat(acknowledged(reply(read, found(commit.get("to"))))).containsExactly(1L);
        JsonNode next = call(add(2, 1));
        assertThat(next.get("from")).isEqualTo(commit.get("to"));
        assertThat(type(call(reply(next, error(22)))))
                .as("what was in doubt is so no longer").isEqualTo("read");
    }

    @Test
    void sendsMessagesUnderItsName() {
        assertThat(init()).allSatisfy(message -> assertThat(message.get("src").stringValue()).isEqualTo("n0"));
    }

    @Test
    void countsAnEarlyReadOnce() {
        JsonNode claim = call(init());
        read(2);
        reply(claim, ok());
        value();
        assertThat(node.flusher().stats().reads()).isEqualTo(2);
    }

    @Test
    void commitsEveryEarlyAddOnce() {
        JsonNode claim = call(init());
        add(1, 5);
        add(2, 6);
        JsonNode commit = call(reply(claim, ok()));
        assertThat(total(commit)).isEqualTo(11);
        assertThat(acknowledged(reply(commit, ok()))).containsExactly(1L, 2L);
    }
}
