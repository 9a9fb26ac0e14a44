package gcounter.bench.stress;

import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;

/**
 * The flusher lets go of a lane while its handler publishes. The lane has to be queued again, once. Results: how many
 * requests the first turn drains, how many the next turn drains if the intake reports work, and whether the intake is
 * empty at the end.
 */
@JCStressTest
@Outcome(id = {"0, 2, true", "1, 1, true", "2, 0, true"}, expect = Expect.ACCEPTABLE, desc = "Each request once.")
@Outcome(expect = Expect.FORBIDDEN, desc = "A request was forgotten, or a lane was queued twice.")
@State
public class PublishedDuringRelease {
    private static final Client CLIENT = new Client("c1");

    private final Intake intake = new Intake(1, 4);
    private int drained;

    /** The flusher has drained the lane, and has not released it yet. */
    public PublishedDuringRelease() {
        publish();
        drain();
        drained = 0;
    }

    /** The handler. */
    @Actor
    public void publishTwice() {
        publish();
        publish();
    }

    /** The flusher ends its turn, and takes another. */
    @Actor
    public void turn(IIZ_Result result) {
        intake.release();
        turn();
        result.r1 = drained;
    }

    /** The flusher's next turn, which it takes only if there is work. */
    @Arbiter
    public void end(IIZ_Result result) {
        if (!intake.isEmpty()) {
            turn();
        }
        result.r2 = drained - result.r1;
        result.r3 = intake.isEmpty();
    }

    private void publish() {
        Lane lane = intake.lane(0);
        lane.put(CLIENT, 0, 0, Lane.READ);
        lane.publish();
    }

    private void turn() {
        drain();
        intake.release();
    }

    private void drain() {
        intake.drain(event -> { }, (client, messageId, readAt, delta) -> drained++, 4);
    }
}
