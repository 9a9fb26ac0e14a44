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
import org.openjdk.jcstress.infra.results.JJJ_Result;

/**
 * Two handlers add, 1 and 2 by one lane and 4 by another, while the flusher drains and then sums. It drains whole
 * batches in their order, the sum covers them, and no add is missing at the end. Results: the sum of the adds in the
 * first drain, how much more the {@code LongAdder} covers, and the sum at the end.
 *
 * <p>jcstress runs this test only on three processors or more. {@link SumAfterDrain} needs two.
 */
@JCStressTest
@Outcome(id = "[013457], [0-7], 7", expect = Expect.ACCEPTABLE, desc = "The sum covers the drained adds.")
@Outcome(expect = Expect.FORBIDDEN, desc = "Out of order, not in the sum, lost, or counted twice.")
@State
public class TwoLanes {
    private static final Client CLIENT = new Client("c1");

    private final Intake intake = new Intake(2, 8);
    private long drained;

    /** A handler that publishes each add by itself. */
    @Actor
    public void add() {
        Lane lane = intake.lane(0);
        lane.add(CLIENT, 1, 0, 1);
        lane.publish();
        lane.add(CLIENT, 2, 0, 2);
        lane.publish();
    }

    /** Another handler. */
    @Actor
    public void addElsewhere() {
        Lane lane = intake.lane(1);
        lane.add(CLIENT, 1, 0, 4);
        lane.publish();
    }

    /** The flusher. */
    @Actor
    public void flush(JJJ_Result result) {
        drain();
        result.r1 = drained;
        result.r2 = intake.sum() - drained;
    }

    /** The flusher's last turn. */
    @Arbiter
    public void end(JJJ_Result result) {
        drain();
        result.r3 = drained == intake.sum() ? drained : -1;
    }

    private void drain() {
        intake.drain(event -> { }, (client, messageId, readAt, delta) -> drained += delta, 8);
        intake.release();
    }
}
