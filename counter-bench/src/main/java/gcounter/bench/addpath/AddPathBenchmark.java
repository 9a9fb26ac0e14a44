package gcounter.bench.addpath;

import gcounter.bench.AbstractBenchmark;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * The contended add path: hand-overs a microsecond over all handler threads. One flusher thread drains them, so the
 * rate is that of adds that went all the way. At the end, the sum of the drained adds has to equal the total.
 *
 * <p>The warm-up is longer than in other benchmarks. The handlers take both cores from the compiler, which replaces the
 * first code of this path only after one to two seconds, and later with 16 handlers. The rate then rises by half or
 * doubles.
 *
 * <p>Run with {@code counter-bench/bench run AddPathBenchmark}. With {@code -bm sample} it measures how long a
 * hand-over takes the handler.
 */
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 10, time = 100, timeUnit = TimeUnit.MILLISECONDS)
public class AddPathBenchmark extends AbstractBenchmark {
    /** How long the flusher rests when a drain yields little. It stands for the remainder of a real turn. */
    private static final long REST = TimeUnit.MICROSECONDS.toNanos(20);
    /** About as many adds as one read of a full pipe returns. The node's handler wakes the flusher after each. */
    private static final int LARGE_READ = 1024;

    /** Which path: see {@link AddPath#named}. */
    @Param({"node", "adder+queue", "lock", "synchronized"})
    public String path;

    /** How many adds are handed over at once, by one publication or under one lock. */
    @Param({"1", "64"})
    public int burst;

    /** How many adds the path holds for each handler: a power of two. Empty means as many as a lane of the node. */
    @Param("")
    public String capacity;

    private AddPath addPath;
    private Flusher flusher;

    @Setup
    public void startFlusher(BenchmarkParams params) {
        addPath = AddPath.named(path, params.getThreads(), capacityPerHandler());
        flusher = new Flusher(addPath);
        flusher.start();
    }

    private int capacityPerHandler() {
        try {
            return capacity.isEmpty() ? AddPath.CAPACITY : Integer.parseInt(capacity);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-p capacity takes a power of two, not \"" + capacity + "\"", e);
        }
    }

    /** Ends the flusher after it has drained every add. */
    @TearDown
    public void endFlusher() throws InterruptedException {
        flusher.ended = true;
        flusher.join();
        if (flusher.sum != flusher.total) {
            throw new IllegalStateException("the drained adds sum up to " + flusher.sum + ", but the total is "
                    + flusher.total);
        }
    }

    /**
     * Drains the path. It counts in fields of its own: next to those that the handlers read for each add, every count
     * would cost the handlers a cache miss, which no node has.
     */
    private static final class Flusher extends Thread implements Lane.Sink {
        private final AddPath addPath;
        private volatile boolean ended;
        private int drained;
        private long sum;
        private long total;

        Flusher(AddPath addPath) {
            super("flusher");
            this.addPath = addPath;
            setDaemon(true);
        }

        @Override
        public void run() {
            boolean isLast;
            do {
                isLast = ended; // read before the drain, so that the last drain sees all adds
                drained = 0;
                total = addPath.drain(this);
                if (drained < AddPath.GROUP && !isLast) {
                    addPath.rest(REST);
                }
            } while (!isLast || drained > 0);
        }

        @Override
        public void onRequest(Client client, long messageId, long readAt, long delta) {
            drained++;
            sum += delta;
        }
    }

    /** The state of a handler thread. */
    @State(Scope.Thread)
    public static class Handler {
        private final Client client = new Client("c1");
        private int index;
        private long messageId;
        private long wakeAt = LARGE_READ;

        @Setup
        public void takeNumber(ThreadParams threads) {
            index = threads.getThreadIndex();
        }
    }

    @Benchmark
    @Threads(1)
    public void handlers1(Handler handler) {
        add(handler);
    }

    @Benchmark
    @Threads(2)
    public void handlers2(Handler handler) {
        add(handler);
    }

    @Benchmark
    @Threads(4)
    public void handlers4(Handler handler) {
        add(handler);
    }

    @Benchmark
    @Threads(16)
    @Warmup(iterations = 3, time = 1)
    @Measurement(iterations = 2, time = 1) // JMH adds up the threads' rates, which is too much if some start late
    public void handlers16(Handler handler) {
        add(handler);
    }

    private void add(Handler handler) {
        addPath.put(handler.index, handler.client, handler.messageId, 1, burst);
        handler.messageId += burst;
        if (handler.messageId >= handler.wakeAt) {
            handler.wakeAt = handler.messageId + LARGE_READ;
            addPath.wake();
        }
    }
}
