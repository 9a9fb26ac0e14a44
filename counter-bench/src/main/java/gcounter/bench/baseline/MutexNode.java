package gcounter.bench.baseline;

import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * A node under one mutex, built to win. The handler takes the lock once for all lines that arrive at once, does
 * everything under it, and writes its output once. So nothing is queued or handed over, and the lock is hardly ever
 * contended: the only other thread checks the timers.
 */
public final class MutexNode implements Runnable {
    private static final long LONGEST_SLEEP = TimeUnit.MINUTES.toNanos(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition earlier = lock.newCondition();
    private final GuardedCounter counter;
    private final LongSupplier clock;
    private long timerWakes = Long.MAX_VALUE;
    private boolean ended;

    private MutexNode(GuardedCounter counter, LongSupplier clock) {
        this.counter = counter;
        this.clock = clock;
    }

    /** @param args {@code mutex}, {@code no-groups} or {@code cas-per-add}, and then the user's options */
    public static void main(String[] args) throws IOException {
        String name = args[0] + "-node";
        String summary = switch (args[0]) {
            case "mutex" -> "commits adds in groups, under one mutex.";
            case "cas-per-add" -> "reads one shared number and sends a CAS for each add.";
            default -> "is mutex-node with a commit for each add.";
        };
        new BaselineProgram(name, summary, System.out).run(List.of(args).subList(1, args.length), (in, out, clock) -> {
            Outbox outbox = new StreamOutbox(out);
            GuardedCounter counter = args[0].equals("cas-per-add") ? new CasPerAddCounter(outbox)
                    : new MutexCounter(outbox, args[0].equals("mutex"));
            String failure = new MutexNode(counter, clock).serve(in);
            if (failure != null) {
                System.err.println(name + ": " + failure);
                Runtime.getRuntime().halt(1);
            }
        });
    }

    /**
     * Serves the input to its end, and then answers all waiting requests.
     *
     * @return why the node could not go on; null when its input has ended
     */
    private String serve(InputStream in) throws IOException {
        Thread.ofPlatform().name("timers").daemon().start(this);
        RequestLines lines = new RequestLines(in, counter);
        String failure = null;
        while (failure == null && lines.await()) {
            failure = batch(lines);
        }
        lock.lock();
        try {
            ended = true;
            earlier.signal();
            counter.abandon(failure == null ? "this node has ended before seq-kv answered" : failure);
        } finally {
            lock.unlock();
        }
        return failure;
    }

    /** A method of its own is compiled much sooner than the loop that calls it. */
    private String batch(RequestLines lines) throws IOException {
        lock.lock();
        try {
            counter.at(clock.getAsLong());
            lines.pass();
            counter.turn();
            if (clock.getAsLong() + untilNextTimer() < timerWakes) {
                earlier.signal();
            }
            return counter.failure();
        } finally {
            lock.unlock();
        }
    }

    private long untilNextTimer() {
        return Math.min(LONGEST_SLEEP, counter.untilNextTimer());
    }

    /** Watches the timers. */
    @Override
    public void run() {
        lock.lock();
        try {
            while (!ended) {
                long now = clock.getAsLong();
                counter.at(now);
                counter.turn();
                long wait = untilNextTimer();
                timerWakes = now + wait;
                earlier.awaitNanos(wait);
            }
        } catch (IOException _) {
            ended = true; // nobody reads what this node writes: its input will end as well
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts the timers", e);
        } finally {
            lock.unlock();
        }
    }
}
