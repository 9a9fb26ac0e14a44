package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.flusher.Extension;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A node that gets its turns only when it asks for them, and a store that loses nothing but fails every CAS. */
public class BackoffTest {
    /**
     * The pauses of {@code Backoff}, in milliseconds. The first eight failures cause none. The ninth causes 8 ms, and
     * each further one doubles the pause, up to 512 ms.
     */
    private static final Long[] SINGLE_PAUSES = {8L, 16L, 32L, 64L, 128L, 256L, 512L, 512L};
    /**
     * The same pauses, added in pairs. If the key is missing, the read after a failed CAS fails too. So two pauses lie
     * between one CAS and the next: one before the read, and one after it.
     */
    private static final Long[] PAIRED_PAUSES = {8L + 16L, 32L + 64L, 128L + 256L, 512L + 512L};

    /** The milliseconds from one failed CAS to the next, unless that followed at once. */
    private final List<Long> pauses = new ArrayList<>();
    private LoneNode lone;
    private long failedAt;
    private int errorWithKeys = ErrorCode.PRECONDITION_FAILED;

    @BeforeEach
    protected void createNode() {
        lone = new LoneNode(1, clock -> new NodeRig(clock, clock, 1, NodeRig.DURABLE, extension()));
        lone.latency = random -> 10_000; // long enough that a loop without pauses ends the test soon
    }

    protected Extension extension() {
        return Extension.NONE;
    }

    private ObjectNode failEachCas(StaleStore store, JsonNode call) {
        if (!call.get("type").stringValue().equals("cas")) {
            return store.handle("n0", call);
        }
        long now = lone.clock.getAsLong();
        if (failedAt != 0 && now - failedAt >= LoneNode.MILLI) {
            pauses.add((now - failedAt) / LoneNode.MILLI);
        }
        failedAt = now;
        return error(call, call.has("keys") ? errorWithKeys : ErrorCode.PRECONDITION_FAILED);
    }

    private static ObjectNode error(JsonNode call, int code) {
        return JsonNodeFactory.instance.objectNode().put("type", "error")
                .put("code", code).put("in_reply_to", call.get("msg_id").longValue());
    }

    @Test
    void writingALostSlotAgainSlowsDown() {
        lone.start();
        lone.service = (store, call) ->
                call.has("to") ? failEachCas(store, call) : error(call, ErrorCode.KEY_DOES_NOT_EXIST);
        add(2, false);
        lone.pass(2_000);

        assertThat(pauses).as("the read between them fails too").startsWith(PAIRED_PAUSES);
    }

    protected void assertThatAFenceSlowsDown() {
        lone.start();
        errorWithKeys = ErrorCode.KEYS_KNOWN;
        lone.service = this::failEachCas;
        add(2, true);
        lone.pass(2_000);

        assertThat(pauses).startsWith(SINGLE_PAUSES);
    }

    @Test
    void aClaimSlowsDown() {
        lone.service = this::failEachCas;
        lone.start();
        lone.pass(1_000);

        assertThat(pauses).as("the read between them fails too").startsWith(PAIRED_PAUSES);
    }

    @Test
    void eachCommitThatFailsSlowsDownFromTheStart() {
        assertThatEachCommitSlowsDown(false);
    }

    protected void assertThatEachCommitSlowsDown(boolean hasKey) {
        lone.start();
        for (int messageId = 2; messageId <= 3; messageId++) {
            pauses.clear();
            failedAt = 0;
            lone.service = this::failEachCas;
            add(messageId, hasKey);
            lone.pass(2_000);

            assertThat(pauses).startsWith(SINGLE_PAUSES);
            assertThat(lone.node.flusher().store().stuck()).isGreaterThan(1_000 * LoneNode.MILLI);

            lone.service = LoneNode.SOUND;
            lone.pass(1_000);

            assertThat(lone.node.flusher().store().stuck()).isZero();
        }
        assertThat(lone.node.flusher().value()).isEqualTo(2);
    }

    private void add(long messageId, boolean hasKey) {
        Client client = new Client("c1");
        if (hasKey) {
            lone.node.submit(submitter -> submitter.addOnce(client, messageId, 1, "key" + messageId));
        } else {
            lone.node.submit(submitter -> submitter.add(client, messageId, 1));
        }
    }
}
