package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class CpuClockTest {
    @Test
    void countsAThreadThatHasExited() throws InterruptedException {
        Thread worker = new Thread(() -> {
            while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < 200_000_000) {
                Thread.onSpinWait();
            }
        });
        worker.start();
        Await.end(worker);
        ProcessHandle self = ProcessHandle.current();
        long atLeast = self.info().totalCpuDuration().orElseThrow().toNanos();
        assertThat(new CpuClock(self).read().orElseThrow().total()).isGreaterThanOrEqualTo(atLeast);
    }

    @Test
    void anUnknownTimeIsNotZero() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        Await.exit(ended);

        assertThat(new CpuClock(ended.toHandle()).read()).isEmpty();
    }
}
