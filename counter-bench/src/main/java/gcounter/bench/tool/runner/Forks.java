package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.results.Score;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.experiment.ExperimentException;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.experiment.RunProgress;
import gcounter.lab.measurement.Figure;
import gcounter.lab.profile.Profile;
import gcounter.lab.profile.Profiler;
import gcounter.lab.profile.Recorder;
import gcounter.lab.profile.ScratchDirectory;
import gcounter.lab.run.RunDirectory;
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

/**
 * Runs JMH, one fork at a time, and stores each result at once. Main thread.
 *
 * @param jmh       the options of the whole run
 * @param log       takes JMH's output
 * @param directory the run's directory
 * @param err       takes a line for each result
 */
record Forks(Options jmh, JmhLog log, ResultsFile results, Path directory, Interruption interruption,
        RunProgress progress, PrintStream err) implements BenchmarkGroup.Instrument {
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
        for (List<Trial> turns : split(trials)) {
            String name = turns.get(0).fileName() + "-round-" + (round + 1);
            ChainedOptionsBuilder options = ForkOptions.of(jmh, turns, profilers().of(name), 1);
            RunResult fork = run(turns.get(0), round == 0 ? options : options.warmupForks(0));
            profilers().keep(name, fork);
            results.add(Turns.divide(fork, turns));
            List<String> lines = turns.stream().map(one -> describe(one, round)).toList();
            progress.advance(lines, scores().stream().mapToInt(Score::rounds).sum()).forEach(err::println);
        }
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
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Profiler profiler = Profiler.unpack(profile, scratch.path());
            Function<Trial, Path> drawn = one -> scratch.path().resolve(graphs.get(one).getFileName());
            List<Trial> profiled = turns.stream()
                    .map(one -> one.with(profiler.option(one.fileName(), drawn.apply(one)))).toList();
            run(profiled.get(0), ForkOptions.of(jmh, profiled, List.of(), PROFILE_STRETCH).forks(1).warmupForks(0));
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
            return (first.isWholeNode() ? runner.run() : first.variant().run(runner)).stream().findFirst()
                    .orElseThrow(() -> new RunnerException(first + " gave no result"));
        } catch (RunnerException e) {
            if (JmhLog.isBadParameter(e)) {
                throw new OptionRules.InvalidOptionException(log.explain(e));
            }
            String advice = scores().isEmpty() ? "" : ". " + BenchmarkRun.howToGoOn(directory);
            throw new ExperimentException(log.explain(e) + advice);
        }
    }
}
