package gcounter.bench.tool.runner;

import com.google.common.io.Closer;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.experiment.RoundOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * A round whose forks alternate. They start and warm up one after the other. Then each takes one measured iteration in
 * each cycle, and the order changes with each cycle. Only one fork runs at any time. Main thread.
 *
 * @param options makes a fork's options from its trial, and from the profilers that have to come first
 */
record AlternatingRound(BiFunction<Trial, List<ProfilerConfig>, Options> options, JmhLog log,
        Interruption interruption) {
    private static final RoundOrder ORDER = new RoundOrder(0);

    /** Returns the result of each trial. If one fork fails, the others are killed. */
    Map<Trial, RunResult> run(List<Trial> trials) throws IOException, InterruptedException, RunnerException {
        Map<Trial, RunResult> results = new LinkedHashMap<>();
        try (Closer closer = Closer.create()) {
            List<AlternatingFork> forks = new ArrayList<>();
            for (Trial one : trials) {
                forks.add(closer.register(new AlternatingFork(one, first -> options.apply(one, first), log)));
            }
            takeTurns(forks, results);
            for (int cycle = 0; results.size() < forks.size(); cycle++) {
                takeTurns(ORDER.of(forks, cycle), results);
            }
        }
        return results;
    }

    /** Gives a turn to each fork that has no result yet. */
    private void takeTurns(List<AlternatingFork> forks, Map<Trial, RunResult> results)
            throws IOException, InterruptedException, RunnerException {
        for (AlternatingFork fork : forks) {
            if (interruption.isRequested()) {
                throw new InterruptedException();
            }
            if (!results.containsKey(fork.trial()) && !fork.takeTurn()) {
                results.put(fork.trial(), fork.trial().resultIn(fork.results()));
            }
        }
    }
}
