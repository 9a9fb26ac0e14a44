package gcounter.node.intake;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A lane is in the queue, or held by the flusher, as long as it has published requests. Here a handler publishes at
 * each point of the flusher's turn where a single thread can; jcstress tries the instructions between them.
 */
class LaneInQueueTest {
    private static final int MANY = 64;

    private final Client client = new Client("c1");
    private final Intake intake = new Intake(2, 16);
    private final Lane lane = intake.lane(0);
    private final List<Long> drained = new ArrayList<>();
    private long put;
    private Runnable onNextRequest = () -> { };

    @Test
    void drainsRequestsPublishedAfterTheLaneWasTaken() {
        publish();
        intake.offer(new Event.Task(this::publish));
        intake.drain(event -> ((Event.Task) event).run().run(), this::take, MANY);
        assertThat(drained).containsExactly(1L, 2L);
        intake.release();
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void drainsRequestsPublishedDuringTheDrainInTheNextTurn() {
        publish();
        onNextRequest = this::publish;
        turn(MANY);
        assertThat(drained).containsExactly(1L);
        assertThat(intake.isEmpty()).as("the flusher holds the lane").isFalse();
        turn(MANY);
        assertThat(drained).containsExactly(1L, 2L);
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void drainsRequestsPublishedBeforeTheReleaseInTheNextTurn() {
        publish();
        intake.drain(event -> { }, this::take, MANY);
        publish();
        intake.release();
        assertThat(intake.isEmpty()).as("the flusher holds the lane").isFalse();
        turn(MANY);
        assertThat(drained).containsExactly(1L, 2L);
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void queuesTheLaneAgainAfterTheRelease() {
        for (long id = 1; id < 5; id++) {
            publish();
            assertThat(intake.isEmpty()).isFalse();
            turn(MANY);
            assertThat(drained).hasSize((int) id);
            assertThat(intake.isEmpty()).isTrue();
        }
    }

    /** Events mark the places in the queue: a lane that the flusher had kept would be drained in the first turn. */
    @Test
    void sendsEachBatchThatFindsTheFlusherIdleThroughTheQueue() {
        for (int batch = 1; batch <= 3; batch++) {
            intake.offer(new Event.Task(() -> { }));
            publish();
            turn(1);
            assertThat(drained).as("the lane waits behind the event").hasSize(batch - 1);
            turn(1);
            assertThat(drained).hasSize(batch);
        }
    }

    @Test
    void keepsALaneWithMoreRequestsThanTheDrainLimit() {
        for (int i = 0; i < 5; i++) {
            publish();
        }
        for (int taken = 2; taken <= 4; taken += 2) {
            turn(2);
            assertThat(drained).hasSize(taken);
            assertThat(intake.isEmpty()).isFalse();
        }
        turn(2);
        assertThat(drained).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void queuesALaneOnce() {
        for (int i = 0; i < 16; i++) {
            publish();
        }
        intake.lane(1).put(client, 17, 0, Lane.READ);
        intake.lane(1).publish();
        turn(MANY);
        assertThat(drained).hasSize(17).doesNotHaveDuplicates();
    }

    @Test
    void queuesNoLaneWithoutRequests() {
        lane.publish();
        assertThat(intake.isEmpty()).isTrue();
    }

    /** The total of a commit has to cover every add that the flusher has; it may cover more that were requested. */
    @Test
    void includesPublishedAddsInTheSum() {
        lane.add(client, 1, 0, 5);
        assertThat(intake.sum()).isZero();
        lane.publish();
        assertThat(intake.sum()).isEqualTo(5);
        turn(MANY);
        assertThat(intake.sum()).isEqualTo(5);
    }

    private void publish() {
        lane.add(client, ++put, 0, 1);
        lane.publish();
    }

    private void turn(int atMost) {
        intake.drain(event -> { }, this::take, atMost);
        intake.release();
    }

    private void take(Client from, long id, long readAt, long delta) {
        drained.add(id);
        Runnable next = onNextRequest;
        onNextRequest = () -> { };
        next.run();
    }
}
