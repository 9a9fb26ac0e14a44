package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;

class PlatformTest {
    private static final Trial ALL_CORES = trial("FloodBenchmark.requests", Map.of("cores", "all"));
    private static final Trial ONE_CORE = trial("FloodBenchmark.requests", Map.of("cores", "one"));
    private static final Trial NAP = trial("IdleBenchmark.nap", Map.of());
    private static final List<Trial> TRIALS = List.of(ALL_CORES, ONE_CORE, NAP);

    private final List<String> console = new ArrayList<>();

    private static Trial trial(String benchmark, Map<String, String> params) {
        return new Trial("gcounter.bench.wholenode." + benchmark, Mode.Throughput, params, BuiltVariant.NONE);
    }

    @Test
    void linuxRunsEverything() {
        assertThat(new Platform(true, true).measurable(TRIALS, console::add)).isEqualTo(TRIALS);
        assertThat(console).isEmpty();
    }

    @Test
    void skipsTheFloodOnOneCoreWithoutTaskset() {
        assertThat(new Platform(false, true).measurable(TRIALS, console::add)).containsExactly(ALL_CORES, NAP);
        assertThat(console).singleElement().asString().contains("cores=one", "taskset");
    }

    @Test
    void skipsTheIdleNodeWithoutCpuTimes() {
        assertThat(new Platform(true, false).measurable(TRIALS, console::add)).containsExactly(ALL_CORES, ONE_CORE);
        assertThat(console).singleElement().asString().contains("IdleBenchmark.nap", "not measured on this system");
    }

    @Test
    void neverSkipsAll() {
        assertThat(new Platform(false, false).measurable(List.of(NAP), console::add)).containsExactly(NAP);
        assertThat(console).isEmpty();
    }
}
