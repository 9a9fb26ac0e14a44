package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.results.Score;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.experiment.RunProgress;
import gcounter.lab.measurement.Figure;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.Profiler;
import gcounter.lab.profile.Recorder;
import gcounter.lab.profile.ScratchDirectory;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.Fingerprint;
import gcounter.lab.run.RunDirectory;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * Runs JMH's forks, and stores each result at once. Main thread.
 *
 * @param jmh         the options of the whole run
 * @param alternating the trials whose forks alternate
 * @param nodes       the programs as they were at the start
 * @param log         takes JMH's output
 * @param directory   the run's directory
 * @param err         takes a line for each result
 */
record Forks(Options jmh, List<Trial> alternating, Fingerprint nodes, JmhLog log, ResultsFile results, Path directory,
        Interruption interruption, RunProgress progress, PrintStream err) implements BenchmarkGroup.Instrument {
    /** A profile runs this many times as long as a round, so that it has thousands of samples. */
    private static final int PROFILE_STRETCH = 4;

    JmhProfilers profilers() {
        return new JmhProfilers(jmh.getProfilers(), directory.resolve(JmhProfilers.DIRECTORY));
    }

    @Override
    public List<Score> scores() {
        return results.scores();
    }

    @Override
    public void measure(List<Trial> trials, int round) throws IOException, InterruptedException {
        if (alternating.containsAll(trials)) {
            alternate(trials, round);
            return;
        }
        for (List<Trial> turns : split(trials)) {
            Trial first = turns.getFirst();
            RunResult fork = run(first, options(turns, round, List.of()));
            profilers().keep(forkName(first, round), fork);
            store(Turns.divide(fork, turns), round);
        }
    }

    private void alternate(List<Trial> trials, int round) throws IOException, InterruptedException {
        AlternatingRound forks = new AlternatingRound(
                (one, first) -> options(List.of(one), round, first).build(), log, interruption);
        Map<Trial, RunResult> measured;
        try {
            measured = forks.run(trials);
        } catch (RunnerException e) {
            boolean mayConflict = round == 0 && log.saysInUse();
            throw failure(e, mayConflict ? ". If the forks need the same port or file, use --no-alternate" : "");
        } catch (IOException e) {
            throw new ExperimentException("the forks can't alternate: " + FileErrors.describe(e)
                    + "; --no-alternate runs them one after the other");
        }
        for (Trial one : trials) {
            profilers().keep(forkName(one, round), measured.get(one));
        }
        store(measured, round);
    }

    /** @param firstProfilers go before the user's */
    private ChainedOptionsBuilder options(List<Trial> turns, int round, List<ProfilerConfig> firstProfilers) {
        List<ProfilerConfig> all = new ArrayList<>(firstProfilers);
        all.addAll(profilers().of(forkName(turns.getFirst(), round)));
        ChainedOptionsBuilder options = ForkOptions.of(jmh, turns, all, 1);
        return round == 0 ? options : options.warmupForks(0);
    }

    private static String forkName(Trial first, int round) {
        return first.fileName() + "-round-" + (round + 1);
    }

    private void store(Map<Trial, RunResult> measured, int round) throws IOException {
        results.add(measured, alternating.containsAll(measured.keySet()));
        List<String> lines = measured.keySet().stream().map(one -> describe(one, round)).toList();
        progress.advance(lines, scores().stream().mapToInt(Score::rounds).sum()).forEach(err::println);
    }

    /** Returns a round's figures as the report has them. */
    private String describe(Trial one, int round) {
        Score score = scores().stream().filter(one::isOf).findFirst().orElseThrow();
        List<String> figures = new ArrayList<>();
        for (String name : score.described()) {
            Figure figure = score.figure(name);
            String value = Numbers.format(figure.forks().inRound(round)) + " " + figure.unitText();
            figures.add(name.equals(Description.SCORE) ? value : name + " " + value);
        }
        score.unmeasuredCounters().forEach(counter -> figures.add(counter.name() + " not measured"));
        return "round " + (round + 1) + "  " + one + ": " + String.join(", ", figures);
    }

    /** Benchmarks of whole nodes profile the node, and the others the fork. A resumed run keeps its graphs. */
    void profile(List<Trial> trials, Profile profile) throws IOException, InterruptedException {
        Path parent = Files.createDirectories(directory.resolve(RunDirectory.FLAME_GRAPHS));
        Map<Trial, Path> graphs = new HashMap<>();
        trials.forEach(one -> graphs.put(one, parent.resolve(profile.file(one.fileName()))));
        for (List<Trial> turns : split(trials)) {
            if (!turns.stream().map(graphs::get).allMatch(Files::exists)) {
                turns.forEach(one -> err.println("profiling  " + one));
                draw(turns, profile, graphs);
            }
        }
    }

    private void draw(List<Trial> turns, Profile profile, Map<Trial, Path> graphs)
            throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.forProfiler()) {
            Profiler profiler = Profiler.unpack(profile, scratch.path());
            Function<Trial, Path> drawn = one -> scratch.path().resolve(graphs.get(one).getFileName());
            List<Trial> profiled = turns.stream()
                    .map(one -> one.with(profiler.option(one.fileName(), drawn.apply(one)))).toList();
            run(profiled.getFirst(), ForkOptions.of(jmh, profiled, List.of(), PROFILE_STRETCH).forks(1).warmupForks(0));
            for (Trial one : turns) {
                if (Files.exists(drawn.apply(one))) {
                    Files.move(drawn.apply(one), graphs.get(one), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (Recorder.UnsupportedException e) {
            throw new ExperimentException(e.getMessage());
        }
    }

    /** Puts all trials into one fork if they can take turns, and otherwise each into its own. */
    private List<List<Trial>> split(List<Trial> trials) {
        boolean share = jmh.getForkCount().orElse(1) > 0 && Trial.canShareAFork(trials);
        return share ? List.of(trials) : trials.stream().map(List::of).toList();
    }

    private RunResult run(Trial first, ChainedOptionsBuilder options) throws IOException, InterruptedException {
        if (interruption.isRequested()) {
            throw new InterruptedException();
        }
        try {
            Runner runner = new Runner(options.build(), log.format());
            if (!first.isWholeNode()) {
                return first.resultIn(first.variant().withItsClasses(runner::run));
            }
            RunResult result = first.resultIn(runner.run());
            requireTheSameNodes();
            return result;
        } catch (RunnerException e) {
            if (first.isWholeNode()) {
                requireTheSameNodes(); // a node can't start after 'mvn clean'
            }
            throw failure(e, "");
        }
    }

    private void requireTheSameNodes() throws ExperimentException {
        nodes.requireUnchanged("Start a new run, or undo the change. " + BenchmarkRun.howToGoOn(directory));
    }

    /**
     * @param hint follows the reason
     * @throws OptionRules.InvalidOptionException if the user's parameters are to blame
     */
    private ExperimentException failure(RunnerException cause, String hint) throws IOException {
        if (JmhLog.isBadParameter(cause)) {
            throw new OptionRules.InvalidOptionException(log.explain(cause));
        }
        String advice = scores().isEmpty() ? "" : ". " + BenchmarkRun.howToGoOn(directory);
        return new ExperimentException(log.explain(cause) + hint + advice);
    }
}
