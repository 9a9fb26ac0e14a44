package gcounter.node.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.FakeClock;
import gcounter.testkit.Await;
import gcounter.testkit.ThreadLimit;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class WarningsTest {
    private static final String LEFT_OUT = "counter: 15 further lines like these were left out";

    private final FakeClock clock = new FakeClock();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Warnings warnings = new Warnings(new PrintStream(err, true, UTF_8), clock);

    @Test
    void reportsTheRestOfABurstAlthoughNoWarningFollows() {
        burst(25);
        Await.value("the count", this::lines, lines -> lines.contains(LEFT_OUT));
        assertThat(lines()).hasSize(11).last().isEqualTo(LEFT_OUT);
    }

    @Test
    void reportsTheRestOnce() {
        burst(25);
        warnings.flush();
        warnings.flush();
        assertThat(lines()).hasSize(11).last().isEqualTo(LEFT_OUT);
    }

    @Test
    void reportsTheRestAlthoughNoThreadCanStart() {
        ThreadLimit.reachedDuring(() -> {
            burst(25);
            warnings.flush();
        });

        assertThat(lines()).hasSize(11).last().isEqualTo(LEFT_OUT);
    }

    @Test
    void printsTenWarningsInEachSecond() {
        burst(10);
        clock.advanceMillis(1_000);
        burst(10);
        warnings.flush();
        assertThat(lines()).hasSize(20).containsOnly("counter: bad");
    }

    /** Holds the lock, so that the timer can't report a part of the burst. */
    private void burst(int count) {
        synchronized (warnings) {
            for (int i = 0; i < count; i++) {
                warnings.warn("bad");
            }
        }
    }

    private List<String> lines() {
        return err.toString(UTF_8).lines().toList();
    }

    @Test
    void aFlushEndsAlthoughNobodyReadsStderr() {
        Semaphore room = new Semaphore(10);
        PrintStream full = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                room.acquireUninterruptibly();
            }
        };
        Warnings blocked = new Warnings(full, () -> 0);
        for (int i = 0; i < 11; i++) {
            blocked.warn("bad");
        }

        blocked.flush();

        assertThat(room.availablePermits()).isZero();
        room.release();
    }
}
