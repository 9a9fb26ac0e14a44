package gcounter.services.kv;

import static gcounter.services.kv.Bodies.cas;
import static gcounter.services.kv.Bodies.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import gcounter.services.message.Staleness;
import java.time.Duration;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests the stale values that {@code seq-kv} may return, with examples and against the model {@link RingOfStates}. */
class SequentialTest {
    private final Random random = new Random(7);
    private Service store = sequential(random);

    private static Service sequential(Random random) {
        return new Sequential(Sequential.STATES, Duration.ZERO, Ticker.systemTicker(), random);
    }

    private int read(String client, int key) throws ServiceException {
        return store.handle(client, Bodies.read(key)).path("value").asInt(-1);
    }

    private String type(String client, ObjectNode body) throws ServiceException {
        return store.handle(client, body).path("type").asString();
    }

    @Test
    void aStrangerMayReadAnyOfTheLastStatesAndNoOther() throws ServiceException {
        int writes = 100;
        for (int i = 1; i <= writes; i++) {
            store.handle("writer", write(1, i));
        }
        TreeSet<Integer> seen = new TreeSet<>();
        for (int i = 0; i < 10_000; i++) {
            seen.add(read("reader" + i, 1));
        }
        assertThat(seen).hasSize(Sequential.STATES);
        assertThat(seen.first()).isEqualTo(writes - Sequential.STATES + 1);
        assertThat(seen.last()).isEqualTo(writes);
    }

    @Test
    void aClientReadsNoStateOlderThanItsOwnWrite() throws ServiceException {
        for (int i = 1; i <= 200; i++) {
            store.handle("other", write(1, i));
            store.handle("me", write(2, i));
            assertThat(read("me", 2)).isEqualTo(i);
            assertThat(read("me", 1)).isGreaterThanOrEqualTo(i);
        }
    }

    @Test
    void aClientThatFellOutOfTheRingCanSeeTimeRunBackwards() throws ServiceException {
        boolean backwards = false;
        for (int round = 0; round < 200 && !backwards; round++) {
            store = sequential(random);
            for (int i = 1; i <= 1000; i++) {
                store.handle("writer", write(1, i));
            }
            int first = read("reader", 1);
            backwards = read("reader", 1) < first;
        }
        assertThat(backwards).isTrue();
    }

    @Test
    void exactlyTheAnswersThatGoBackwardsAreMarkedAsRewinds() throws ServiceException {
        int[] highest = new int[20];
        int rewinds = 0;
        for (int written = 1; written <= 20_000; written++) {
            store.handle("writer", write(1, written));
            int reader = random.nextInt(highest.length);
            int value = read("reader" + reader, 1);
            Staleness mark = store.staleness();
            assertThat(mark != null).isEqualTo(value < written);
            assertThat(mark != null && mark.isRewind()).isEqualTo(value < highest[reader] && highest[reader] > 0);
            if (mark != null && mark.isRewind()) {
                assertThat(mark.seen().asInt()).isEqualTo(highest[reader]);
                rewinds++;
            }
            highest[reader] = Math.max(highest[reader], value);
        }
        assertThat(rewinds).isPositive();
    }

    @Test
    void aFailingCasMayBeAnsweredFromAnOldState() throws ServiceException {
        store.handle("a", write(1, 0));
        store.handle("a", write(1, 1));
        int failed = 0;
        for (int i = 0; i < 1000; i++) {
            // Would succeed on the newest state; fails where it is tried on an older one. It never changes
            // anything.
            failed += type("b" + i, cas(1, 1, 1)).equals("error") ? 1 : 0;
        }
        assertThat(failed).isBetween(500, 800);
    }

    @Test
    void writingWhatIsThereAlreadyIsNoBarrier() throws ServiceException {
        for (int i = 1; i <= 31; i++) {
            store.handle("writer", write(1, i));
            store.handle("writer", write(2, 0));
        }
        int stale = 0;
        for (int i = 0; i < 1000; i++) {
            store.handle("reader" + i, write(2, 0));
            stale += read("reader" + i, 1) < 31 ? 1 : 0;
        }
        assertThat(stale).isGreaterThan(300);
    }

    @Test
    void writingANewValueIsABarrier() throws ServiceException {
        for (int i = 1; i <= 31; i++) {
            store.handle("writer", write(1, i));
        }
        for (int i = 0; i < 100; i++) {
            store.handle("reader" + i, write(2, i));
            assertThat(read("reader" + i, 1)).isEqualTo(31);
        }
    }

    @Test
    void anOldStateMayNotHaveTheKeyYet() throws ServiceException {
        store.handle("a", write(1, 1));
        boolean missing = false;
        boolean there = false;
        for (int i = 0; i < 100; i++) {
            int code = store.handle("b" + i, Bodies.read(1)).path("code").asInt(0);
            missing |= code == 20;
            there |= code == 0;
        }
        assertThat(missing).isTrue();
        assertThat(there).isTrue();
    }

    @Test
    void oneNodeThatWritesAlwaysSeesItsOwnKey() throws ServiceException {
        store.handle("n1", Bodies.read(1));
        store.handle("n1", write(1, 0));
        for (int i = 0; i < 1000; i++) {
            store.handle("n2", write(2, i));
            assertThat(type("n1", cas(1, i, i + 1))).isEqualTo("cas_ok");
        }
    }

    /** With the same random choices, the store and the model give the same replies. */
    @Test
    void repliesEqualThoseOfMaelstromsRingOfStates() throws ServiceException {
        for (int seed = 0; seed < 20; seed++) {
            Service model = new RingOfStates(new Random(seed));
            store = sequential(new Random(seed));
            for (int i = 0; i < 1000; i++) {
                // Some clients send requests so rarely that they fall out of the ring.
                String client = "n" + (int) (10 * Math.pow(random.nextDouble(), 6));
                ObjectNode body = anything();
                assertThat(store.handle(client, body)).isEqualTo(model.handle(client, body));
            }
        }
    }

    private ObjectNode anything() {
        int key = random.nextInt(3);
        int value = random.nextInt(3);
        return switch (random.nextInt(5)) {
            case 0 -> write(key, value);
            case 1 -> cas(key, value, random.nextInt(3));
            case 2 -> Bodies.create(key, value, random.nextInt(3));
            default -> Bodies.read(key);
        };
    }

    @Test
    void aClientThatIsAloneFindsItLinearizable() throws ServiceException {
        Service linearizable = new Sequential(1, Duration.ZERO, Ticker.systemTicker(), random);
        for (int i = 0; i < 2000; i++) {
            ObjectNode body = anything();
            assertThat(store.handle("n1", body)).isEqualTo(linearizable.handle("n1", body));
        }
    }

    /** The example of its documentation: the second write of n1 may count as if it came before the CAS of n2. */
    @Test
    void aReadMayMissAWriteThatWasAcknowledgedToAnother() throws ServiceException {
        TreeSet<Integer> read = new TreeSet<>();
        for (int i = 0; i < 100; i++) {
            store = sequential(random);
            store.handle("n1", write(1, 1));
            assertThat(eventually("n2", cas(1, 1, 2))).isEqualTo("cas_ok");
            assertThat(type("n1", write(1, 3))).isEqualTo("write_ok");
            read.add(read("n2", 1));
        }
        assertThat(read).containsExactly(2, 3);
    }

    /** A CAS may be tried on a state in which the key does not exist yet. */
    private String eventually(String client, ObjectNode body) throws ServiceException {
        String type = type(client, body);
        while (type.equals("error")) {
            type = type(client, body);
        }
        return type;
    }

    @Test
    void aClientSeesTheKeysOfAllInOneOrder() throws ServiceException {
        store.handle("writer", write(1, 0));
        store.handle("writer", write(2, 0));
        store.handle("reader", write(3, 0));
        for (int i = 1; i < Sequential.STATES / 2; i++) {
            store.handle("writer", write(1, i));
            store.handle("writer", write(2, i));
            int second = read("reader", 2);
            int first = read("reader", 1);
            assertThat(first).isGreaterThanOrEqualTo(second);
            assertThat(read("reader", 2)).isGreaterThanOrEqualTo(first - 1);
        }
    }

    @Test
    void aCasThatWouldChangeAnOldStateRunsOnTheNewestAndBringsItsClientThereEvenIfItFails() throws ServiceException {
        int failed = 0;
        for (int i = 0; i < 100; i++) {
            store = sequential(random);
            store.handle("a", write(1, 0));
            for (int other = 1; other < 30; other++) {
                store.handle("a", write(2, other));
            }
            store.handle("a", write(1, 1));
            if (store.handle("b", cas(1, 0, 2)).path("code").intValue(0) == 22) {
                failed++;
                assertThat(read("b", 1)).isEqualTo(1);
                assertThat(read("b", 2)).isEqualTo(29);
            }
            assertThat(read("a", 1)).isEqualTo(1);
        }
        assertThat(failed).isGreaterThan(80);
    }
}
