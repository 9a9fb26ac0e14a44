package gcounter.maelstrom.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WorkbenchRehearsalTest {
    private int runs;

    @Test
    void runsOnceAndOnlyBeforeAHighRateAndMayFail() throws InterruptedException {
        WorkbenchRehearsal<Void> failing = new WorkbenchRehearsal<>() {
            @Override
            protected Void run() throws IOException {
                runs++;
                throw new IOException("no pipes");
            }
        };
        failing.runBefore(100);
        assertThat(runs).isZero();
        failing.runBefore(30_000);
        failing.runBefore(30_000);
        assertThat(runs).isOne();
    }
}
