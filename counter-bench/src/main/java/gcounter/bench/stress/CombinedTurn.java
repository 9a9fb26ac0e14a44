package gcounter.bench.stress;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.flusher.Extension;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Event;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.intake.Intake;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.OutputStream;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IZ_Result;

/**
 * A handler serves two tasks while the flusher's thread takes a turn and goes to sleep. The second task ends the
 * flusher. The results are how many tasks that thread has seen at its end, and whether it slept until its timer.
 */
@JCStressTest
@Outcome(id = "2, false", expect = Expect.ACCEPTABLE, desc = "Either thread has run each task.")
@Outcome(expect = Expect.FORBIDDEN, desc = "A lost wake-up, or two turns at once.")
@State
public class CombinedTurn {
    /** A flusher without work sleeps for a minute. */
    private static final long OVERSLEPT = TimeUnit.SECONDS.toNanos(30);
    /** Nothing is written before init, so all states can share its large buffer. */
    private static final Outbox OUTBOX = new StreamOutbox(OutputStream.nullOutputStream());
    private static final FlusherSettings SETTINGS = FlusherSettings.DEFAULTS.withLimits(1, 1).withSpreadingNanos(1, 1);

    private final Intake intake = new Intake(1, 2);
    private final Flusher flusher =
            new Flusher(intake, OUTBOX, System::nanoTime, new Random(1), SETTINGS, Extension.NONE);
    private final DutyCycle dutyCycle = new DutyCycle(flusher, intake, Turns.combining, IdleStrategy.park,
            null, System.err::println);
    private int tasks;

    /** The handler. */
    @Actor
    public void serve() {
        intake.offer(new Event.Task(() -> tasks++));
        dutyCycle.serve();
        intake.offer(new Event.Task(() -> {
            tasks++;
            dutyCycle.end(DutyCycle.End.NO_INPUT);
        }));
        dutyCycle.serve();
    }

    /** The flusher's thread. */
    @Actor
    public void run(IZ_Result result) {
        long start = System.nanoTime();
        dutyCycle.run();
        result.r1 = tasks;
        result.r2 = System.nanoTime() - start > OVERSLEPT;
    }
}
