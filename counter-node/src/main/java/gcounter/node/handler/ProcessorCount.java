package gcounter.node.handler;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The number of processors that this process may use. {@code taskset} or a container's quota can change it at any time,
 * but asking costs a system call, so the answer is kept for a second. One thread.
 */
final class ProcessorCount implements IntSupplier {
    private static final long KEPT = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private long keptUntil = Long.MIN_VALUE;
    private int count;

    ProcessorCount(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public int getAsInt() {
        long now = clock.getAsLong();
        if (now >= keptUntil) {
            count = Runtime.getRuntime().availableProcessors();
            keptUntil = now + KEPT;
        }
        return count;
    }
}
