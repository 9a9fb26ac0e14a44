package gcounter.bench.baseline;

import gcounter.node.Seed;
import gcounter.node.reply.Replies;
import gcounter.node.store.SeqKv;
import gcounter.node.timer.TurnClock;
import gcounter.node.wire.Outbox;
import java.io.IOException;
import java.util.Random;

/** The part of a {@link MutexNode} that its lock guards. The caller holds the lock. All times are nanoseconds. */
abstract class GuardedCounter implements RequestLines.Receiver {
    /** Gives {@link #now} to the node's own classes. */
    final TurnClock clock = new TurnClock();
    final Outbox outbox;
    final Replies replies;
    final Random random = new Random(Seed.draw());
    final SeqKv kv;
    /** The time of the current batch or timer. */
    long now;

    GuardedCounter(Outbox outbox) {
        this.outbox = outbox;
        this.replies = new Replies(outbox, clock);
        this.kv = new SeqKv(outbox, clock, random);
    }

    /** Sets the time of what follows. */
    void at(long nanos) {
        now = nanos;
        clock.set(nanos);
    }

    /** Ends a batch: does the work that is due, and writes the output. */
    abstract void turn() throws IOException;

    /** Nanoseconds until the next turn is needed if no message arrives. */
    abstract long untilNextTimer();

    /** Why the node has to stop at once; null while it may go on. */
    String failure() {
        return null;
    }

    /** Answers all waiting requests with an error, as the last act of the node. */
    abstract void abandon(String reason) throws IOException;
}
