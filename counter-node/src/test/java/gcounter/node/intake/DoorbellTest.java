package gcounter.node.intake;

import gcounter.testkit.Await;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** The doorbell loses no wake-up. */
class DoorbellTest {
    private final Doorbell doorbell = new Doorbell();

    /** The sleeper has found no work. A handler publishes and rings before the sleeper parks. */
    @Test
    void wakesForARingBetweenTheLookForWorkAndTheSleep() throws InterruptedException {
        Thread sleeper = new Thread(() -> {
            clearPermit();
            doorbell.sleep(TimeUnit.HOURS.toNanos(1), () -> {
                doorbell.ring();
                return false;
            });
        }, "a sleep that was rung");
        sleeper.start();
        try {
            Await.end(sleeper);
        } finally {
            sleeper.interrupt();
        }
    }

    /** A thread has at most one permit, so it has none after this. One that was left would hide a lost ring. */
    private static void clearPermit() {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.park();
    }
}
