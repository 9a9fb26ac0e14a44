package gcounter.bench.addpath;

import gcounter.bench.AbstractBenchmark;
import gcounter.bench.BadParameterException;
import gcounter.bench.Processors;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * The base of the benchmarks that count hand-overs a microsecond, over all handler threads. One flusher thread drains
 * them, so the rate is that of adds that went all the way. At the end, the sum of the drained adds and the path's total
 * both have to equal the sum that the handlers have put.
 *
 * <p>The warm-up is longer than in other benchmarks. The handlers take both cores from the compiler, which replaces the
 * first code of this path only after one to two seconds, and later with 16 handlers. The rate then rises by half or
 * doubles.
 *
 * <p>A single handler is pinned to the last processor, and the flusher to the others. Each core has its own speed, and
 * a busy thread stays on its core, so otherwise each fork would measure the core that it happened to get.
 */
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 10, time = 100, timeUnit = TimeUnit.MILLISECONDS)
public abstract class AbstractAddPathBenchmark extends AbstractBenchmark {
    /** How many adds are handed over at once, by one publication or under one lock. */
    @Param({"1", "64"})
    public int burst;

    /** How many adds the path holds for each handler: a power of two. Empty means as many as a lane of the node. */
    @Param("")
    public String capacity;

    /** The flusher's work for each add: {@code replies} as in the node, or {@code checksum}. Empty means the first. */
    @Param("")
    public String sink;

    /** The queue of the path {@code adder+queue}: see {@code MpscQueues}. The other paths ignore it. */
    @Param("")
    public String queue;

    AddPath addPath;

    private final List<Handler> handlers = new CopyOnWriteArrayList<>();
    private FlusherThread flusher;

    /** Returns the parameter {@code path}. Each benchmark declares it, because their default paths differ. */
    abstract String pathName();

    /** Whether a run with so many handlers pins its threads. */
    public static boolean isPinned(int handlerCount) {
        return handlerCount == 1;
    }

    @Setup
    public void startFlusher(BenchmarkParams params) throws IOException {
        if (burst < 1) {
            throw new BadParameterException("-p burst takes a number of adds from 1 on, not " + burst);
        }
        addPath = AddPath.named(pathName(), params.getThreads(), capacityPerHandler(), queue);
        flusher = new FlusherThread(addPath, AddSink.named(sink));
        if (isPinned(params.getThreads())) {
            Processors.startApart(flusher); // JMH runs this set-up on the only handler's thread
        } else {
            flusher.start();
        }
    }

    private int capacityPerHandler() {
        try {
            return capacity.isEmpty() ? AddPath.CAPACITY : Integer.parseInt(capacity);
        } catch (NumberFormatException _) {
            throw new BadParameterException("-p capacity takes a power of two, not \"" + capacity + "\"");
        }
    }

    final void register(Handler handler, ThreadParams thread) {
        handler.index = thread.getThreadIndex();
        handlers.add(handler);
    }

    @TearDown
    public void endFlusher() throws InterruptedException {
        flusher.finish(handlers.stream().mapToLong(handler -> handler.sum).sum());
    }
}
