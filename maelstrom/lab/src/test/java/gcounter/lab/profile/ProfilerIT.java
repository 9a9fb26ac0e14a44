package gcounter.lab.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Profiles a program whose allocations and waits are known. */
class ProfilerIT {
    private static final int ARRAYS = 40;
    private static final int ARRAY_BYTES = 4 << 20;
    private static final long WAIT_MILLIS = 200;

    /** Allocates a few large arrays, and waits once for a lock. */
    static final class Known {
        static volatile Object sink;

        public static void main(String[] args) throws InterruptedException {
            allocate();
            Thread waiter = new Thread(Known::acquire);
            synchronized (Known.class) {
                waiter.start();
                while (waiter.getState() != Thread.State.BLOCKED) {
                    Thread.sleep(1);
                }
                Thread.sleep(WAIT_MILLIS);
            }
        }

        private static void allocate() {
            for (int i = 0; i < ARRAYS; i++) {
                sink = new byte[ARRAY_BYTES];
            }
        }

        private static void acquire() {
            synchronized (Known.class) {
                sink = null;
            }
        }
    }

    @Test
    void weighsAllocationsByTheirBytes() throws Exception {
        assertThat(weight(Profile.alloc, "Known.allocate")).isCloseTo(ARRAYS * ARRAY_BYTES, withinPercentage(10));
    }

    @Test
    void weighsWaitsByTheirNanoseconds() throws Exception {
        assertThat(weight(Profile.lock, "Known.acquire")).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS) / 2);
    }

    private static long weight(Profile profile, String method) throws Exception {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Path stacks = scratch.path().resolve("stacks.collapsed");
            Process process = new ProcessBuilder(Jvm.command(
                    Profiler.unpack(profile, scratch.path()).option("known", stacks),
                    "-cp", "target/test-classes", Known.class.getName())).start();
            assertThat(process.getInputStream()).isEmpty();
            assertThat(Await.exit(process)).isZero();
            return Files.readAllLines(stacks).stream().filter(line -> line.contains(method))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1))).sum();
        }
    }

    @Test
    void leavesNothingBehind() throws Exception {
        Path library;
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            library = Profiler.unpack(Profile.cpu, scratch.path()).library();
            assertThat(library).isExecutable();
        }
        assertThat(library.getParent()).doesNotExist();
    }
}
