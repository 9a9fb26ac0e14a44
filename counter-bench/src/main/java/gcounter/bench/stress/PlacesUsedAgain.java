package gcounter.bench.stress;

import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.J_Result;

/**
 * Four requests pass through a lane with two places. Each has to be drained as it was put, although the handler reuses
 * its place as soon as possible. The result has one digit for each column of each request, in their order.
 * The handler sleeps while the lane is full, so a lost wake-up ends in a time-out.
 */
@JCStressTest
@Outcome(id = "111222333444", expect = Expect.ACCEPTABLE, desc = "Each request as it was put.")
@Outcome(expect = Expect.FORBIDDEN, desc = "A request was overwritten, duplicated or lost.")
@State
public class PlacesUsedAgain {
    private static final Client CLIENT = new Client("c1");
    private static final int REQUESTS = 4;

    private final Intake intake = new Intake(1, 2);
    private long seen;
    private int count;

    /** The handler. */
    @Actor
    public void put() {
        Lane lane = intake.lane(0);
        for (int i = 1; i <= REQUESTS; i++) {
            lane.add(CLIENT, i, i, i);
            lane.publish();
        }
    }

    /** The flusher. */
    @Actor
    public void drain(J_Result result) {
        while (count < REQUESTS) {
            intake.drain(event -> { }, this::take, 1);
            intake.release();
        }
        result.r1 = seen;
    }

    private void take(Client client, long messageId, long readAt, long delta) {
        count++;
        seen = seen * 1000 + messageId * 100 + readAt * 10 + delta;
    }
}
