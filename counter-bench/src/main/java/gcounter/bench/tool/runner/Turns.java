package gcounter.bench.tool.runner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.WorkloadParams;

/**
 * Divides the result of a fork among the trials that took turns in it, one iteration each. JMH assumes that
 * all iterations were the first trial's. Stateless.
 */
final class Turns {
    private Turns() {}

    /** The result of each trial, in their order. */
    static Map<Trial, RunResult> divide(RunResult fork, List<Trial> trials) {
        if (trials.size() == 1) {
            return Map.of(trials.getFirst(), fork); // keeps the results of profilers that cover the whole fork
        }
        Map<Trial, RunResult> results = new LinkedHashMap<>();
        for (Trial one : trials) {
            BenchmarkParams params = params(fork.getParams(), one.params());
            int turn = results.size();
            results.put(one, new RunResult(params, fork.getBenchmarkResults().stream()
                    .map(all -> new BenchmarkResult(params, part(all.getIterationResults(), turn, trials.size())))
                    .toList()));
        }
        return results;
    }

    private static List<IterationResult> part(Collection<IterationResult> iterations, int first, int step) {
        List<IterationResult> part = new ArrayList<>();
        int next = 0;
        for (IterationResult iteration : iterations) {
            if (next++ % step == first) {
                part.add(iteration);
            }
        }
        return part;
    }

    /** Copies a fork's settings with other parameters. JMH has no method for that. */
    private static BenchmarkParams params(BenchmarkParams fork, Map<String, String> params) {
        WorkloadParams own = new WorkloadParams();
        params.forEach((name, value) -> own.put(name, value, 0));
        return new BenchmarkParams(fork.getBenchmark(), fork.generatedBenchmark(), fork.shouldSynchIterations(),
                fork.getThreads(), fork.getThreadGroups(), fork.getThreadGroupLabels(), fork.getForks(),
                fork.getWarmupForks(), fork.getWarmup(), fork.getMeasurement(), fork.getMode(), own,
                fork.getTimeUnit(), fork.getOpsPerInvocation(), fork.getJvm(), fork.getJvmArgs(),
                fork.getJdkVersion(), fork.getVmName(), fork.getVmVersion(), fork.getJmhVersion(), fork.getTimeout());
    }
}
