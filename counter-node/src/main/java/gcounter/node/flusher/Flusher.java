package gcounter.node.flusher;

import gcounter.node.intake.Event;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import gcounter.node.reply.Replies;
import gcounter.node.safeguard.Safeguard;
import gcounter.node.store.SeqKv;
import gcounter.node.store.TurnClock;
import gcounter.node.wire.Client;
import gcounter.node.wire.Outbox;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import org.jctools.queues.MessagePassingQueue;

/**
 * The single consumer of the handlers' requests, and the only writer of the {@link Replica} and the output. It works in
 * turns. One thread at a time runs them, and {@link DutyCycle} decides which. Init has to precede the first request.
 */
public final class Flusher implements MessagePassingQueue.Consumer<Event>, Lane.Sink {
    private final HandOver intake;
    private final Outbox outbox;
    private final LongSupplier clock;
    private final FlusherSettings settings;
    private final TurnClock turnClock = new TurnClock();
    private final Replies replies;
    private final SeqKv kv;
    private final Deadlines deadlines;
    private final Replica.Parts parts;
    /** Null before init. */
    private Replica replica;

    /** @param extension null for a node that takes no adds with keys */
    public Flusher(HandOver intake, Outbox outbox, LongSupplier clock, Random random, FlusherSettings settings,
            Extension extension) {
        this.intake = intake;
        this.outbox = outbox;
        this.clock = clock;
        this.settings = settings;
        this.replies = new Replies(outbox, turnClock);
        this.kv = new SeqKv(outbox, turnClock, random);
        this.deadlines = new Deadlines(replies, kv, turnClock);
        this.parts = new Replica.Parts(intake, outbox, replies, kv, turnClock, random, extension);
        outbox.afterEarlyWrite(new Runnable() {
            @Override
            @Safeguard("the clock is read again after a stall")
            public void run() {
                turnClock.set(now());
            }
        });
    }

    /** Takes one turn, and returns how much work there was: 0 when the flusher may wait. */
    public int doWork() throws IOException {
        return turn(settings.drainLimit());
    }

    /** Takes a turn that drains everything that is published, so that {@link #abandon} knows every request. */
    @Safeguard("the last turn drains everything")
    void lastTurn() throws IOException {
        turn(Integer.MAX_VALUE);
    }

    private int turn(int drainLimit) throws IOException {
        turnClock.set(now());
        int work = intake.drain(this, this, drainLimit);
        work += replies.expire(); // before the commit, so that no call starts for a request that has expired
        work += commit();
        work += deadlines.runDue();
        deadlines.planNextTurn(work > 0);
        intake.release(); // before the write, or a drained add would count twice as waiting while the write blocks
        outbox.flush();
        return work;
    }

    /** Starts the calls that the drained requests need, and shows the handlers how many adds wait. */
    private int commit() {
        if (replica == null) {
            return 0;
        }
        int started = replica.startCalls();
        intake.gate().waiting(replica.waitingAdds());
        return started;
    }

    /** Reads the node's clock. Any thread. */
    long now() {
        return clock.getAsLong();
    }

    /** Takes a request from a lane. If it is an add, the local delta covers it. */
    @Override
    public void onRequest(Client client, long messageId, long readAt, long delta) {
        if (delta >= 0) {
            replica.groupCommit.add(client, messageId, readAt);
        } else if (delta == Lane.DONE) {
            kv.onAnswer(Event.Answer.done(client.name(), messageId));
        } else {
            replica.reads.read(client, messageId, readAt, delta == Lane.FRESH_READ);
        }
    }

    /** Takes an event from the queue. */
    @Override
    public void accept(Event event) {
        if (event instanceof Event.Answer answer) {
            kv.onAnswer(answer);
        } else if (event instanceof Event.Refusal refusal) {
            replies.refuse(refusal);
        } else if (event instanceof Event.Task task) {
            task.run().run();
        } else if (event instanceof Event.Init init) {
            onInit(init);
        } else if (replica != null) {
            replica.accept(event);
        }
    }

    private void onInit(Event.Init init) {
        outbox.identify(init.nodeId());
        outbox.initOk(init.client(), init.messageId());
        if (replica == null) {
            replica = new Replica(init, parts, settings);
            replica.start(deadlines, settings.listsSlots());
        }
    }

    /** Has the turns print this line of figures. Before the first turn. */
    void printStats(StatsLine line) {
        line.describe(this);
        deadlines.watch(line);
    }

    /** When the next turn is needed if nothing arrives, by the node's clock, or somewhat earlier. Any thread. */
    public long nextTurn() {
        return deadlines.nextTurn();
    }

    /** Nanoseconds from the last turn until a timer is due. */
    public long untilNextTimer() {
        return deadlines.untilNext();
    }

    /** Answers all drained requests that still wait with an error, as the last act of the node. */
    public void abandon(String reason) throws IOException {
        replies.abandon(reason);
        outbox.flush();
    }

    /** Why the node has to stop at once; null while it may go on. */
    public String failure() {
        return replica == null ? null : replica.owner().failure();
    }

    /** Whether this process has claimed the slots and no other process has claimed them since. */
    public boolean isReady() {
        return replica != null && replica.groupCommit.isReady() && failure() == null;
    }

    /** Whether every request has its reply and every total is committed. */
    public boolean isSettled() {
        return intake.isEmpty() && !replies.areOwed() && (replica == null || replica.groupCommit.isSettled());
    }

    /** The answer that a view read would get. */
    public long value() {
        return replica == null ? 0 : replica.groupCommit.value();
    }

    /** All entries of the counter, those of the cluster's nodes first. */
    public Map<String, Long> totals() {
        return replica == null ? Map.of() : replica.counter().totals();
    }

    public FlusherStats stats() {
        return replica == null ? new FlusherStats(0, 0, 0, 0, 0, 0, 0, -1) : replica.stats();
    }

    /** The client of the store, for its figures. */
    public SeqKv store() {
        return kv;
    }
}
