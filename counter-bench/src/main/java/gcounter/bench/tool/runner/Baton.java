package gcounter.bench.tool.runner;

import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * Makes a fork wait for its turn after its warm-up, and after each measured iteration. It runs on the fork's main
 * thread, and talks to a {@link ForkLink}: it sends its process id once, and then one byte at the end of each turn. It
 * receives one byte at the start of the next.
 *
 * <p>It waits after an iteration and not before one, because JMH would count that time against {@code -to}. It has to
 * be the first profiler in JMH's list. JMH then calls it last, so no other profiler sees the wait.
 */
public final class Baton implements InternalProfiler {
    private final int port;
    private Socket link;
    private int warmUps;

    /** @param port of the {@link AlternatingFork}, on this machine */
    public Baton(String port) {
        this.port = Integer.parseInt(port);
    }

    /** Returns the same address in each JVM. The JDK's own choice depends on a variant's JVM options. */
    static InetAddress loopback() throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    }

    @Override
    public String getDescription() {
        return "lets forks alternate";
    }

    @Override
    public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
        if (link != null || !isMeasured(benchmark)) {
            return;
        }
        try {
            link = new Socket(loopback(), port);
            new DataOutputStream(link.getOutputStream()).writeLong(ProcessHandle.current().pid());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(BenchmarkParams benchmark, IterationParams iteration,
            IterationResult result) {
        if (iteration.getType() == IterationType.WARMUP) {
            warmUps++;
        }
        boolean isWarm = warmUps == benchmark.getWarmup().getCount();
        if (isMeasured(benchmark) && isWarm) {
            awaitTurn();
        }
        return List.of();
    }

    /** Returns false for a benchmark that only warms the fork up, as those of {@code -wmb} do. */
    private static boolean isMeasured(BenchmarkParams benchmark) {
        return benchmark.getMeasurement().getCount() > 0;
    }

    private void awaitTurn() {
        try {
            link.getOutputStream().write(0);
            if (link.getInputStream().read() < 0) {
                throw new EOFException("bench has ended");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
