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
 * {@link TwoLanes} for two processors: one thread is the handler of both lanes. It publishes 1 and 2 by one lane, and
 * between them 4 by the other, while the flusher drains and then sums. Results: the sum of the drained adds, how much
 * more the {@code LongAdder} covers, and the sum at the end.
 */
@JCStressTest
@Outcome(id = "[01357], [0-7], 7", expect = Expect.ACCEPTABLE, desc = "The sum covers the drained adds.")
@Outcome(expect = Expect.FORBIDDEN, desc = "Out of order, not in the sum, lost, or counted twice.")
@State
public class SumAfterDrain {
    private static final Client CLIENT = new Client("c1");

    private final Intake intake = new Intake(2, 8);
    private long drained;

    /** The handler. */
    @Actor
    public void publish() {
        publish(intake.lane(0), 1);
        publish(intake.lane(1), 4);
        publish(intake.lane(0), 2);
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

    private static void publish(Lane lane, long delta) {
        lane.add(CLIENT, delta, 0, delta);
        lane.publish();
    }

    private void drain() {
        intake.drain(event -> { }, (client, messageId, readAt, delta) -> drained += delta, 8);
        intake.release();
    }
}
