package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.program.CpuClock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SteadyStateTest {
    private long nanos;
    private long messages;
    private Optional<CpuClock.Reading> cpu = Optional.empty();
    private final SteadyState steady = new SteadyState(2, () -> nanos, () -> messages, reader -> cpu.ifPresent(reader));

    private void advanceTo(int second, long allMessages, int cpuSeconds) {
        nanos = TimeUnit.SECONDS.toNanos(second);
        messages = allMessages;
        cpu = Optional.of(new CpuClock.Reading(TimeUnit.SECONDS.toNanos(cpuSeconds), 0));
    }

    @Test
    void leavesOutTheWarmUpAndTheRecovery() {
        advanceTo(4, 9000, 7);
        steady.start();
        advanceTo(5, 9100, 8);
        steady.start();
        advanceTo(10, 9600, 10);
        steady.stop();
        advanceTo(12, 9999, 11);

        assertThat(steady.messagesPerSecond()).isEqualTo(100);
        assertThat(steady.coresPerNode()).isEqualTo(0.25);
    }

    @Test
    void hasNoFiguresIfTheTestEndsDuringItsWarmUp() {
        advanceTo(3, 9000, 7);
        steady.stop();

        assertThat(steady.messagesPerSecond()).isNull();
        assertThat(steady.coresPerNode()).isNull();
    }

    @Test
    void hasNoCoresIfANodeWasKilled() {
        advanceTo(4, 0, 7);
        steady.start();
        advanceTo(10, 600, 0);
        cpu = Optional.empty();
        steady.stop();

        assertThat(steady.messagesPerSecond()).isEqualTo(100);
        assertThat(steady.coresPerNode()).isNull();
    }
}
