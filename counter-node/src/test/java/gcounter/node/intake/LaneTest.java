package gcounter.node.intake;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.wire.Client;
import gcounter.testkit.Await;
import gcounter.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handlers on real threads against one flusher: each request comes out once, whole and in order, and is summed. */
class LaneTest {
    /** The flusher spins, so on a busy machine each full lane costs a time slice. */
    private static final int REQUESTS = TestSize.of(5_000, 100_000);
    private static final int SMALL = 16;

    private final Client client = new Client("c1");

    @ParameterizedTest
    @CsvSource({"1, 16", "3, 16", "3, 4096"})
    void drainsRequestsWholeInOrderAndIncludedInTheSum(int handlers, int capacity) throws InterruptedException {
        Intake intake = new Intake(handlers, capacity);
        Client[] names = {new Client("a"), new Client("b"), new Client("c")};
        List<Thread> threads = new ArrayList<>();
        for (int h = 0; h < handlers; h++) {
            Lane lane = intake.lane(h);
            long first = (long) h * REQUESTS;
            Random bursts = new Random(h);
            threads.add(new Thread(() -> {
                for (long id = first; id < first + REQUESTS; id++) {
                    if (id % 3 == 0) {
                        lane.add(names[(int) (id % 3)], id, -id, id % 7);
                    } else {
                        lane.put(names[(int) (id % 3)], id, -id, Lane.READ);
                    }
                    if (bursts.nextInt(5) == 0) {
                        lane.publish();
                    }
                }
                lane.publish();
            }));
        }
        long[] next = new long[handlers];
        long[] drained = new long[2];
        threads.forEach(Thread::start);
        while (drained[1] < (long) handlers * REQUESTS) {
            intake.drain(event -> { }, (from, id, readAt, delta) -> {
                int handler = (int) (id / REQUESTS);
                assertThat(id).isEqualTo((long) handler * REQUESTS + next[handler]++);
                assertThat(readAt).isEqualTo(-id);
                assertThat(from).isSameAs(names[(int) (id % 3)]);
                assertThat(delta).isEqualTo(id % 3 == 0 ? id % 7 : Lane.READ);
                drained[0] += Math.max(0, delta);
                drained[1]++;
            }, 5);
            assertThat(intake.sum()).isGreaterThanOrEqualTo(drained[0]);
            intake.release();
        }
        for (Thread thread : threads) {
            Await.end(thread);
        }
        assertThat(intake.sum()).isEqualTo(drained[0]);
        assertThat(intake.isEmpty()).isTrue();
    }

    /** What the flusher still looks at must not be written over: it gives a place back, not the drain. */
    @Test
    void reusesNoPlaceBeforeItsRelease() throws InterruptedException {
        Intake intake = new Intake(1, SMALL);
        Lane lane = intake.lane(0);
        Thread handler = new Thread(() -> {
            for (int i = 0; i < SMALL + 1; i++) {
                lane.add(client, i, 0, 1);
            }
            lane.publish();
        });
        handler.start();
        int drained = 0;
        while (drained < SMALL) {
            drained += intake.drain(event -> { }, (from, id, readAt, delta) -> { }, SMALL);
        }
        handler.join(50);
        assertThat(handler.isAlive()).as("the handler waits with its last add").isTrue();
        assertThat(lane.onTheWay()).isEqualTo(SMALL);
        intake.release();
        Await.end(handler);
        assertThat(intake.drain(event -> { }, (from, id, readAt, delta) -> { }, SMALL)).isOne();
        assertThat(intake.sum()).isEqualTo(SMALL + 1);
    }

    /** So a batch of up to an eighth of a lane never waits between two requests. */
    @Test
    void startsABatchUnlessTheLaneIsNearlyFullAndThenWaitsForHalfOfIt() throws InterruptedException {
        Intake intake = new Intake(1, SMALL);
        Lane lane = intake.lane(0);
        for (int i = 0; i < SMALL - 1; i++) {
            lane.startBatch();
            lane.add(client, i, 0, 1);
        }
        lane.publish();
        Thread handler = new Thread(lane::startBatch);
        handler.start();
        handler.join(50);
        assertThat(handler.isAlive()).as("the handler waits").isTrue();
        intake.drain(event -> { }, (from, id, readAt, delta) -> { }, SMALL / 2 - 1);
        intake.release();
        Await.end(handler);
        lane.startBatch();
        assertThat(lane.onTheWay()).isEqualTo(SMALL / 2);
    }

    /** The flusher drains at the last moment at which the sum lacks the batch. */
    @Test
    void addsToTheSumBeforeItPublishes() {
        AtomicReference<Lane> observed = new AtomicReference<>();
        Intake intake = new Intake(1, SMALL, new LongAdder() {
            @Override
            public void add(long sum) {
                assertThat(observed.get().drain((from, id, readAt, delta) -> { }, SMALL)).isZero();
                super.add(sum);
            }
        });
        Lane lane = intake.lane(0);
        observed.set(lane);
        lane.add(client, 1, 0, 5);
        lane.publish();
        assertThat(intake.sum()).isEqualTo(5);
    }

    @Test
    void isEmptyOnceEverythingIsDrained() {
        Intake intake = new Intake(2, SMALL);
        intake.offer(new Event.PeerTotals("n1", null, ""));
        assertThat(intake.isEmpty()).isFalse();
        assertThat(intake.drain(event -> { }, (from, id, readAt, delta) -> { }, 8)).isEqualTo(1);
        assertThat(intake.isEmpty()).isTrue();
        intake.lane(1).put(client, 1, 0, Lane.READ);
        intake.lane(1).publish();
        assertThat(intake.isEmpty()).isFalse();
    }
}
