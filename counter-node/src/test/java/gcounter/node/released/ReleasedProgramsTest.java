package gcounter.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import gcounter.node.FakeClock;
import gcounter.node.crdt.GCounter;
import gcounter.node.crdt.Gossip;
import gcounter.node.flusher.Deadlines;
import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.flusher.StatsLine;
import gcounter.node.handler.RequestHandler;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.Event;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Submitter;
import gcounter.node.reply.Replies;
import gcounter.node.store.Backoff;
import gcounter.node.store.Claim;
import gcounter.node.store.FurtherSlots;
import gcounter.node.store.Lookups;
import gcounter.node.store.Owner;
import gcounter.node.store.SeqKv;
import gcounter.node.store.Slot;
import gcounter.node.store.SlotKeys;
import gcounter.node.store.SlotValue;
import gcounter.node.store.Survey;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.StreamOutbox;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Small programs that use the public types as the javadoc of a release describes them. They stand for users' programs,
 * so a change of the node must not need a change here.
 */
class ReleasedProgramsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long SECOND = 1_000_000_000;
    private static final String KEY = "\"k\"";
    private static final String CAS = SeqKv.cas(KEY, "5", "6", false);

    private final FakeClock clock = new FakeClock();
    private final Random random = new Random(1);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final StreamOutbox outbox = new StreamOutbox(out);
    private final SeqKv kv = new SeqKv(outbox, clock, random);
    private int errorOfRead = Event.Answer.NO_ERROR;

    @Test
    void aLoopWithoutABackoffSlowsDownUntilItWrites() throws IOException {
        incrementForEver();

        assertThat(serve(10_000, ErrorCode.PRECONDITION_FAILED)).isEqualTo(66);
        assertThat(kv.stuck()).isBetween(9 * SECOND, 10 * SECOND);
        assertThat(serve(2_000, Event.Answer.NO_ERROR)).isGreaterThan(1_400);
        assertThat(kv.stuck()).isZero();
    }

    private void incrementForEver() {
        kv.read(KEY, found -> kv.call(CAS, answer -> incrementForEver()));
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 20", "2, 10, 20", "1000, 1000, 1000"})
    void readsOfMissingKeysSlowDownOnlyIfTheyRepeat(int keys, int fewestCalls, int mostCalls) throws IOException {
        errorOfRead = ErrorCode.KEY_DOES_NOT_EXIST;
        scan(0, keys);

        assertThat(serve(1_000, Event.Answer.NO_ERROR)).isBetween(fewestCalls, mostCalls);
    }

    private void scan(int key, int keys) {
        kv.read(Integer.toString(key), answer -> scan((key + 1) % keys, keys));
    }

    /** Each # stands for the number of the attempt. The store refuses every CAS. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{'type':'cas','key':#,'from':null,'to':1              | 1000",
        "{'type':'cas','from':null,'to':1,'key':{'from':#}     | 1000",
        "{'type':'cas','key':'k','from':#,'to':1               | 15",
        "{'to': #, 'from': #, 'key': 'k', 'type': 'cas'        | 15"})
    void onlyCallsForTheSameKeySlowDown(String bodyStart, int calls) throws IOException {
        attempt(bodyStart.replace('\'', '"'), 0);

        assertThat(serve(1_000, ErrorCode.PRECONDITION_FAILED)).isEqualTo(calls);
    }

    private void attempt(String bodyStart, int number) {
        kv.call(bodyStart.replace("#", Integer.toString(number)), answer -> attempt(bodyStart, number + 1));
    }

    @Test
    void aLoopSlowsDownAlthoughEachRoundMissesANewKey() throws IOException {
        errorOfRead = ErrorCode.KEY_DOES_NOT_EXIST;
        missAndRetry(0);

        assertThat(serve(1_000, ErrorCode.PRECONDITION_FAILED)).isLessThan(40);
    }

    private void missAndRetry(int key) {
        kv.read(Integer.toString(key), missing -> kv.call(CAS, answer -> missAndRetry(key + 1)));
    }

    /** The program waits for a slot that the store does not have, and asks again in each callback. */
    @ParameterizedTest
    @ValueSource(strings = {"confirm", "readOthers", "lookUp"})
    void aLoopSlowsDownAlsoIfTheNodesTypesMakeItsCalls(String method) throws IOException {
        errorOfRead = ErrorCode.KEY_DOES_NOT_EXIST;
        Owner owner = new Owner(kv, "n0", random);
        Slot main = new Slot(owner, 0, null);
        Survey survey = new Survey(owner, new GCounter(List.of("n0", "n1")), main, random);
        Map<String, Consumer<Runnable>> steps = Map.of(
                "confirm", again -> main.confirm(total -> again.run()),
                "readOthers", survey::readOthers,
                "lookUp", again -> survey.lookUp(isNews -> again.run()));
        repeat(steps.get(method));

        assertThat(serve(1_000, Event.Answer.NO_ERROR)).isEqualTo(15);
    }

    private static void repeat(Consumer<Runnable> step) {
        step.accept(() -> repeat(step));
    }

    @Test
    void aStuckLoopDelaysNoCallFromOutside() throws IOException {
        incrementForEver();
        serve(10_000, ErrorCode.PRECONDITION_FAILED);

        kv.write(KEY, "1", answer -> { });

        assertThat(sentTypes()).containsExactly("write");
    }

    @Test
    void aLoopWithABackoffSlowsDownAndDelaysNoOtherCall() throws IOException {
        List<Long> roundTrips = new ArrayList<>();
        incrementAndLog(new Backoff(), roundTrips);

        serve(10_000, ErrorCode.PRECONDITION_FAILED);

        assertThat(kv.stuck()).isBetween(9 * SECOND, 10 * SECOND);
        assertThat(roundTrips).hasSize(33).containsOnly(SECOND / 1_000);
    }

    private void incrementAndLog(Backoff backoff, List<Long> roundTrips) {
        kv.read(KEY, backoff, found -> kv.call(CAS, backoff, answer -> {
            long start = clock.getAsLong();
            kv.read("\"log\"", log -> roundTrips.add(clock.getAsLong() - start));
            incrementAndLog(backoff, roundTrips);
        }));
    }

    @Test
    void aSlotCanNotBeUsedBeforeItsClaim() throws IOException {
        Slot slot = new Slot(new Owner(kv, "n0", random), 0, null);

        assertThatRuntimeException().isThrownBy(slot::total);
        assertThatRuntimeException().isThrownBy(slot::rewrite);
        assertThatRuntimeException().isThrownBy(() -> slot.commit(new SlotValue(7, 0), 1));
        assertThat(sent()).isEmpty();
    }

    /** The claim finds the total 0, which it has offered already. The node's own claims renew their token then. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClaimedSlotHasTheTokenOfItsOwner(boolean isClaimedBySlot) throws IOException {
        Owner owner = new Owner(kv, "n0", random);
        Slot slot = new Slot(owner, 0, null);
        List<String> events = new ArrayList<>();
        if (isClaimedBySlot) {
            slot.claim(0, () -> events.add("claimed"));
        } else {
            new Claim(owner, SlotKeys.key("n0", 0), 0, (value, isInherited) -> events.add("claimed")).start();
        }
        answer(ErrorCode.PRECONDITION_FAILED, MissingNode.getInstance());
        answer(Event.Answer.NO_ERROR, JSON.readTree("{\"owner\":\"older\",\"total\":0}"));
        JsonNode claimed = answer(Event.Answer.NO_ERROR, MissingNode.getInstance()).get("to");
        assertThat(claimed).hasToString(SlotValue.start(owner) + ",\"total\":0}");

        owner.read(slot, () -> events.add("lost"), value -> events.add("ours"));
        answer(Event.Answer.NO_ERROR, JSON.readTree(SlotValue.start(owner) + ",\"total\":3}"));

        assertThat(events).containsExactly("claimed", "ours");
    }

    /** Answers the next call, and returns it. */
    private JsonNode answer(int error, JsonNode value) throws IOException {
        JsonNode call = sent().get(0);
        kv.onAnswer(new Event.Answer(SeqKv.SERVICE, call.get("msg_id").longValue(), error, value));
        return call;
    }

    @Test
    void aConsumerOfTheIntakeSeesEachAddAndTheirSum() {
        Intake intake = new Intake(1, 256);
        List<Long> drained = new ArrayList<>();
        intake.lane(0).add(new Client("c1"), 7, 0, 3);
        intake.lane(0).add(new Client("c1"), 8, 0, 4);
        intake.lane(0).publish();

        intake.drain(event -> { }, (client, messageId, readAt, delta) -> drained.add(messageId), 4096);
        intake.release();

        assertThat(drained).containsExactly(7L, 8L);
        assertThat(intake.sum()).isEqualTo(7);
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void anAssembledNodeCommitsEachAddAtOnce() throws IOException {
        Intake intake = new Intake(1, 256);
        FlusherSettings settings = new FlusherSettings(false, false, 4096, 100, SECOND, SECOND, false, 1);
        Flusher flusher = new Flusher(intake, outbox, clock, random, settings, null);
        StatsLine silent = new StatsLine(System.err, 0, clock);
        Submitter submitter = new Submitter(intake, intake.lane(0), clock, 100);
        Node node = new Node(new RequestHandler(submitter, new Warnings(System.err, clock)),
                new DutyCycle(flusher, intake, true, IdleStrategy.park, silent, reason -> { }));
        node.serve("c0", "'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0']");
        node.confirm(sent().get(1));

        for (int messageId = 2; messageId <= 3; messageId++) {
            node.serve("c1", "'type':'add','delta':4,'msg_id':" + messageId);
            node.confirm(sent().get(0));
            assertThat(sentTypes()).containsExactly("add_ok");
        }
        assertThat(flusher.value()).isEqualTo(8);
    }

    /** From Java 21 on, a pattern names all components of a record. A further component breaks such a program. */
    @Test
    void aPatternCanTakeTheSettingsApart() {
        assertThat(FlusherSettings.class.getRecordComponents()).extracting(RecordComponent::getName).containsExactly(
                "ackLocal", "readFresh", "drainLimit", "maxWaitingReads", "gossipNanos", "lookupNanos", "listsSlots",
                "slots");
    }

    private record Node(RequestHandler handler, DutyCycle dutyCycle) {
        void serve(String source, String fields) {
            String message = "{'src':'" + source + "','dest':'n0','body':{" + fields + "}}";
            byte[] line = message.replace('\'', '"').getBytes(UTF_8);
            handler.startBatch();
            handler.line(line, 0, line.length);
            handler.endBatch();
            dutyCycle.serve();
        }

        void confirm(JsonNode cas) {
            serve(SeqKv.SERVICE, "'type':'cas_ok','in_reply_to':" + cas.get("msg_id"));
        }
    }

    @Test
    void aProgramWithItsOwnTurnsLooksUpRepeatsAndGossips() throws IOException {
        GCounter counter = new GCounter(List.of("n0", "n1"));
        counter.merge("n0", 1);
        long start = clock.getAsLong();
        Owner owner = new Owner(kv, "n0", random);
        Slot main = new Slot(owner, 0, null);
        Gossip gossip = new Gossip(counter, "n0", outbox, random, SECOND, start);
        Deadlines deadlines = new Deadlines(new Replies(outbox, clock), kv, clock);
        deadlines.watch(gossip, new Lookups(new Survey(owner, counter, main, random), gossip, 4 * SECOND, clock),
                new FurtherSlots(owner, main, null, 1, false, start));

        for (String type : List.of("read", "read", "gossip")) {
            deadlines.planNextTurn(false);
            clock.set(deadlines.nextTurn());
            assertThat(deadlines.runDue()).isEqualTo(1);
            assertThat(sentTypes()).containsExactly(type);
        }
    }

    /** Plays a store that answers after a millisecond, and returns how many calls it got. */
    private int serve(int millis, int errorOfCas) throws IOException {
        int calls = 0;
        for (int i = 0; i < millis; i++) {
            clock.advanceMillis(1);
            for (JsonNode call : sent()) {
                calls++;
                long id = call.get("msg_id").longValue();
                kv.onAnswer(call.has("to") ? new Event.Answer(SeqKv.SERVICE, id, errorOfCas, MissingNode.getInstance())
                        : new Event.Answer(SeqKv.SERVICE, id, errorOfRead, IntNode.valueOf(5)));
            }
            kv.resendLate();
        }
        return calls;
    }

    private List<String> sentTypes() throws IOException {
        return sent().stream().map(body -> body.get("type").textValue()).toList();
    }

    /** The bodies of the messages since the last call. */
    private List<JsonNode> sent() throws IOException {
        outbox.flush();
        List<JsonNode> bodies = new ArrayList<>();
        for (String line : out.toString(UTF_8).lines().toList()) {
            bodies.add(JSON.readTree(line).get("body"));
        }
        out.reset();
        return bodies;
    }
}
