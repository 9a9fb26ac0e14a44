package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.program.CpuClock;
import org.junit.jupiter.api.Test;

class CpuPhasesTest {
    private CpuClock.Reading cpu;
    private final CpuPhases phases = new CpuPhases(2, consumer -> consumer.accept(cpu));

    private void serve(long operations, long totalMillis, long compilingMillis) {
        cpu = new CpuClock.Reading(totalMillis * 1_000_000, compilingMillis * 1_000_000);
        phases.update(operations);
    }

    @Test
    void countsTheCompilersWhileColdButNotOnceWarm() {
        serve(19_999, 900, 500);
        serve(20_000, 1000, 600);
        serve(4_000_000, 9000, 2000);
        serve(5_000_000, 9600, 2100);
        phases.stop();
        assertThat(phases.coldMicros()).isEqualTo(50.0);
        assertThat(phases.warmMicros()).isEqualTo(0.5);
    }

    @Test
    void omitsAPhaseThatTheTestDidNotComplete() {
        serve(19_999, 900, 500);
        assertThat(phases.coldMicros()).isNull();
        serve(4_000_001, 9000, 2000);
        phases.stop();
        assertThat(phases.coldMicros()).isNotNull();
        assertThat(phases.warmMicros()).isNull();
    }
}
