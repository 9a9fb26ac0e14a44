package gcounter.bench.addpath;

import gcounter.bench.AbstractBenchmark;
import gcounter.bench.BadParameterException;
import gcounter.node.intake.Doorbell;
import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Measures how long one add takes to reach the flusher, while other handlers keep all cores busy. If a handler that has
 * lost its core delays the adds of others, that shows in the tail. The next add waits for this one, so a stall counts
 * as one sample. With more threads than cores, the tail of every path includes the time that a thread waits for a core.
 *
 * <p>Run with {@code counter-bench/bench run DelayBenchmark}.
 */
@BenchmarkMode(Mode.SampleTime)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
public class DelayBenchmark extends AbstractBenchmark {
    /** The work of a busy handler for each add, in JMH's tokens. It takes about as long as parsing a request. */
    private static final int PARSING = 32;
    private static final long LONGEST_SLEEP = TimeUnit.MILLISECONDS.toNanos(100);
    /** An add is lost after this many sleeps. A deadline would put a look at the clock into the measured time. */
    private static final int MAX_SLEEPS = 100;

    /** Which path: see {@link AddPath#named}. */
    @Param({"node", "striped", "lock"})
    public String path;

    /** How many other handlers hand over single adds without a pause. */
    @Param("4")
    public int busy;

    private final Client measured = new Client("measured");
    private final Doorbell arrival = new Doorbell();
    private final List<Thread> busyHandlers = new ArrayList<>();
    private final AddSink work = new ChecksumSink();
    private final LongAdder added = new LongAdder();
    private AddPath addPath;
    private FlusherThread flusher;
    private volatile boolean ended;
    private volatile boolean hasArrived;

    @Setup
    public void startThreads(BenchmarkParams params) {
        if (params.getThreads() != 1) {
            throw new BadParameterException("this benchmark measures one handler, so -t must be 1, not "
                    + params.getThreads() + "; -p busy sets the number of the others");
        }
        if (busy < 0) {
            throw new BadParameterException("-p busy takes a number of handlers from 0 on, not " + busy);
        }
        startThreadsOn(AddPath.named(path, busy + 1));
    }

    void startThreadsOn(AddPath measuredPath) {
        addPath = measuredPath;
        flusher = new FlusherThread(addPath, this::onDrained);
        flusher.start();
        for (int i = 0; i < busy; i++) {
            int index = i;
            busyHandlers.add(new Thread(() -> keepBusy(index), "handler " + index));
        }
        busyHandlers.forEach(Thread::start);
    }

    private void onDrained(Client client, long messageId, long readAt) {
        work.onAdd(client, messageId, readAt);
        if (client.equals(measured)) {
            hasArrived = true;
            arrival.ring();
        }
    }

    private void keepBusy(int index) {
        Handler handler = new Handler();
        handler.index = index;
        while (!ended) {
            Blackhole.consumeCPU(PARSING);
            handler.add(addPath, 1);
        }
        added.add(handler.sum);
    }

    @TearDown
    public void endThreads() throws InterruptedException {
        ended = true;
        for (Thread handler : busyHandlers) {
            handler.join();
        }
        flusher.finish(added.sum());
    }

    /** The last handler hands over one add, and sleeps until the flusher has it. */
    @Benchmark
    public void add() {
        added.increment();
        hasArrived = false;
        addPath.put(busy, measured, 0, 1, 1);
        addPath.wake();
        for (int sleeps = 0; !hasArrived; sleeps++) {
            if (sleeps == MAX_SLEEPS) {
                ended = true; // JMH skips the tear-down after a failure
                throw new IllegalStateException("the path " + path + " has lost an add: the flusher did not get it in "
                        + TimeUnit.NANOSECONDS.toSeconds(MAX_SLEEPS * LONGEST_SLEEP) + " s");
            }
            arrival.sleep(LONGEST_SLEEP, () -> hasArrived);
        }
    }
}
