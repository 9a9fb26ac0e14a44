package gcounter.bench.wholenode;

import gcounter.node.intake.IdleStrategy;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Compares the node's idle strategies. {@code add} measures the latency of an add that finds the node idle.
 * {@code nap} measures the cost of an idle node: its counter {@code cpu} is the node's CPU time divided by the elapsed
 * time, so 1 is a whole core. JMH's own score of {@code nap} means nothing.
 *
 * <p>Run with {@code counter-bench/bench run IdleBenchmark}.
 */
public class IdleBenchmark extends DrivenBenchmark {
    private static final long GAP = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long NAP_MILLIS = 50;

    @Param
    public IdleStrategy idle;

    /** JMH divides it by the elapsed microseconds. */
    @AuxCounters
    @State(Scope.Thread)
    public static class Cost {
        public double cpu;
    }

    @Override
    Driver start(NodeSettings settings) throws IOException {
        return new Driver(NodeKind.counter.start(settings, "--idle", idle.name()), 1, 0);
    }

    /** Waits until the node's threads are asleep. That takes much longer than JMH's call of this method. */
    @Setup(Level.Invocation)
    public void rest() {
        LockSupport.parkNanos(GAP);
    }

    @Benchmark
    @BenchmarkMode(Mode.SampleTime)
    public void add() {
        driver.add();
        driver.awaitAll();
    }

    /** An idle node wakes up some four times a second. In a shorter iteration it often does not. */
    @Benchmark
    @Measurement(iterations = 2, time = 1)
    public void nap(Cost cost) throws InterruptedException {
        double before = driver.cpuNanos();
        Thread.sleep(NAP_MILLIS);
        cost.cpu += (driver.cpuNanos() - before) / TimeUnit.MICROSECONDS.toNanos(1);
    }
}
