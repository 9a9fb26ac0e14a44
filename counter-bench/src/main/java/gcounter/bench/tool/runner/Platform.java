package gcounter.bench.tool.runner;

import gcounter.bench.Processors;
import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.Description;
import gcounter.lab.program.CpuClock;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The abilities of a system that only some benchmarks need. Immutable.
 *
 * @param confinesNodes whether it can confine a node to one core
 * @param readsCpuTimes whether it reports the CPU time of a node
 */
record Platform(boolean confinesNodes, boolean readsCpuTimes) {
    static Platform current() throws IOException {
        return new Platform(Processors.canConfine(), CpuClock.readsOtherProcesses());
    }

    /**
     * Skips the trials that this system can't measure, and says why. If that would leave none, it returns all, so that
     * the user gets their own error or verdict.
     */
    List<Trial> measurable(List<Trial> trials, Consumer<String> console) {
        List<Trial> measurable = trials.stream().filter(one -> obstacle(one).isEmpty()).toList();
        if (measurable.isEmpty()) {
            return trials;
        }
        trials.stream().flatMap(one -> obstacle(one).stream()).distinct().forEach(console);
        return measurable;
    }

    private Optional<String> obstacle(Trial one) {
        Description benchmark = Catalog.describe(one.benchmark());
        if (!confinesNodes && benchmark.equals(Catalog.FLOOD) && "one".equals(one.params().get("cores"))) {
            return Optional.of("skipped FloodBenchmark with cores=one, which needs Linux, taskset and two processors");
        }
        if (!readsCpuTimes && benchmark.equals(Catalog.NAP)) {
            return Optional.of("skipped IdleBenchmark.nap, because a node's CPU time is not measured on this system");
        }
        return Optional.empty();
    }
}
