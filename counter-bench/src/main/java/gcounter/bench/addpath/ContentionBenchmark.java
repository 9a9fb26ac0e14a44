package gcounter.bench.addpath;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * Measures what it costs handlers to share a lock or a buffer. Each handler parses each add before it hands it over,
 * with the node's parser for small reads. That takes longer than the flusher's work for the add, so the handlers run at
 * the same time. The node's parser for floods is faster, as {@code ParserBenchmark} shows.
 *
 * <p>The iterations are short, so that the machine's speed changes little between the turns of alternating forks. That
 * is sound here, because the handlers are the limit. The buffers are mostly near empty, also with bursts, so few of the
 * adds that an iteration counts are still waiting at its end.
 *
 * <p>Run with {@code counter-bench/bench run ContentionBenchmark}. It has 50 iterations, so {@code -r 1s} without
 * {@code -i} measures for 50 s.
 */
@Measurement(iterations = 50, time = 20, timeUnit = TimeUnit.MILLISECONDS)
public class ContentionBenchmark extends AbstractAddPathBenchmark {
    /** Which path: see {@link AddPath#named}. */
    @Param({"node", "lock", "synchronized", "adder+queue", "disruptor", "striped", "disruptor-rings"})
    public String path;

    /** The handler of one of JMH's threads. */
    public static class HandlerState extends ParsingHandler {
        @Setup
        public void register(ContentionBenchmark benchmark, ThreadParams thread) {
            benchmark.register(this, thread);
        }
    }

    @Override
    String pathName() {
        return path;
    }

    @Benchmark
    @Threads(1)
    public void handlers1(HandlerState handler) {
        handler.add(addPath, burst);
    }

    @Benchmark
    @Threads(2)
    public void handlers2(HandlerState handler) {
        handler.add(addPath, burst);
    }

    @Benchmark
    @Threads(4)
    public void handlers4(HandlerState handler) {
        handler.add(addPath, burst);
    }
}
