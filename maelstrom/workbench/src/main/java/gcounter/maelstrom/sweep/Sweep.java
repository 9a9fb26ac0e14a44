package gcounter.maelstrom.sweep;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.experiment.Group;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.experiment.RunProgress;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.CpuQuota;
import gcounter.lab.program.ProgramFiles;
import gcounter.lab.report.Block;
import gcounter.lab.run.Environment;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.run.Fingerprint;
import gcounter.lab.run.InheritedVariables;
import gcounter.lab.stats.StoppingRule;
import gcounter.maelstrom.check.Verdict;
import gcounter.services.flags.OptionRules;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the tests that a sweep still lacks, and prints its progress. {@link Rounds} picks the tests of a grid and
 * decides when to stop. In a search for the knee, {@link KneeSearch} does. Main thread.
 */
public final class Sweep {
    private static final double MOST_RATE = 1e9;
    private static final double PERCENT = 100;
    /** How often a search tries a rate while other programs keep the machine busy. */
    private static final int ATTEMPTS = 3;

    private final Grid grid;
    private final SweepTests tests;
    private final String command;
    private final Consumer<String> console;
    private final EarlierTests earlier;
    private final Supplier<Environment> environment;
    private final Map<Point, TestFigures> finished = new LinkedHashMap<>();
    private final List<Explanation> explanations = new ArrayList<>();
    private final Stopwatch measuring = Stopwatch.createUnstarted();
    private final Rounds rounds;
    private final RunProgress progress;
    private Fingerprint programs;
    private boolean isNew;
    private boolean isSameProgram;
    private boolean isComplete;
    private boolean hasWarned;

    /**
     * @param command     the sweep's command line, for its reports
     * @param budget      the time in which rounds are added to those of the grid; null for none
     * @param environment supplies the record of this start of the sweep
     * @param console     takes a line for each test
     */
    public Sweep(SweepTests tests, String command, Duration budget, Supplier<Environment> environment,
                 Consumer<String> console) {
        this.command = command;
        this.environment = environment;
        this.grid = tests.grid();
        this.tests = tests;
        this.console = console;
        this.earlier = new EarlierTests(grid, tests.store());
        this.programs = grid.programs();
        this.rounds = budget == null ? Rounds.exactly(grid.repetitions())
                : Rounds.atLeast(grid.repetitions(), StoppingRule.within(budget));
        this.progress = rounds.progress(grid.series().size() * grid.rates().size(), measuring::elapsed);
    }

    /**
     * Takes over the finished tests in the directory. Call it before {@link #run}. It changes none of its files.
     *
     * @param isSameProgram whether the user has declared that changes of the programs' files don't matter
     * @throws ExperimentException if they have measured something else
     */
    public void readEarlierTests(boolean isSameProgram) throws IOException, InterruptedException {
        this.isSameProgram = isSameProgram;
        earlier.requireNone(tests.store().run().changes(environment.get()));
        Map<Point, TestFigures> found = earlier.findAll();
        isNew = found.isEmpty();
        if (!isNew) {
            letWrappersBuild();
        }
        if (!isNew && !isSameProgram) {
            earlier.requireNone(tests.store().run().programChange(programs).stream().toList());
        }
        if (!grid.isSearch()) { // a search takes them one by one, as it reaches them
            finished.putAll(found);
        }
    }

    /** What a wrapper builds when it starts is the program, and not what it has built before. */
    private void letWrappersBuild() throws IOException, InterruptedException {
        List<Series> wrappers = grid.series().stream().filter(one -> ProgramFiles.of(one.bin()).mayBuild()).toList();
        for (Series series : wrappers) {
            tests.warmUp(grid.point(series, grid.rates().getFirst(), 0));
        }
        if (!wrappers.isEmpty()) {
            programs = grid.programs();
        }
    }

    public void run() throws IOException, InterruptedException {
        if (isNew) { // only now, so that an interruption leaves a sweep to resume
            letWrappersBuild();
        }
        if (grid.isSearch()) {
            search();
            CpuQuota.current().ifPresent(quota -> console.accept("A CPU quota of " + quota + " applies. The kernel "
                    + "pauses a test that has used it up, so consider a higher --most-p99."));
        } else {
            measureGrid();
        }
        isComplete = true;
    }

    private void measureGrid() throws IOException, InterruptedException {
        if (!finished.isEmpty()) {
            console.accept(finished.size() + " of " + Math.max(finished.size(), grid.points().size())
                    + " tests have been run before.");
        }
        if (grid.compares() && finished.size() < grid.points().size()) {
            warmUp();
        }
        rounds.run(grid.rates().stream().map(AtRate::new).toList(), measuring.start()::elapsed,
                line -> console.accept("sweep: " + line));
    }

    /** Starts each series once, and refuses a new sweep if all of them turn out to be one program. */
    private void warmUp() throws IOException, InterruptedException {
        Map<Point, TestFigures> trials = new HashMap<>();
        for (Point point : grid.points().subList(0, grid.series().size())) {
            tests.warmUp(point).ifPresent(figures -> trials.put(point, figures));
        }
        Collection<String> reasons = grid.duplicates(trials).values();
        if (finished.isEmpty() && reasons.size() == grid.series().size() - 1) {
            tests.store().abandon();
            throw new OptionRules.InvalidOptionException("All variants are the same program, because "
                    + reasons.iterator().next() + ". Vary something that the node reads");
        }
    }

    /** Profiles every series at every rate, to explain the differences. A resumed sweep keeps its graphs. */
    public void explain(Profile profile) throws IOException, InterruptedException {
        try (Closeable _ = tests.store().watchFlameGraphs()) {
            drawGraphs(profile);
        }
    }

    private void drawGraphs(Profile profile) throws IOException, InterruptedException {
        for (double rate : grid.rates()) {
            for (Series series : grid.series()) {
                Point point = grid.point(series, rate, 0);
                if (Files.exists(tests.store().flameGraph(point, profile))) {
                    continue;
                }
                console.accept("Profiling " + point.title());
                if (!tests.profile(point, profile, watched())) {
                    console.accept("There is no flame graph of " + point.label()
                            + ": only a node on a JVM writes one.");
                }
            }
            String caseName = grid.hasOneRate() ? "" : "At " + Numbers.format(rate) + "/s";
            for (SeriesComparison comparison : SeriesComparison.at(rate, grid, finished)) {
                Explanation.find(caseName, comparison.cpu(), profile, side(comparison.first(), rate, profile),
                        side(comparison.series(), rate, profile)).ifPresent(explanations::add);
            }
        }
    }

    /** A program goes by the name of its file, because each revision of it is in another directory. */
    private Explanation.Side side(String label, double rate, Profile profile) {
        Series series = grid.series().stream().filter(one -> grid.label(one).equals(label)).findFirst().orElseThrow();
        Path graph = tests.store().flameGraph(grid.point(series, rate, 0), profile);
        return new Explanation.Side(series.bin().getFileName().toString(), graph);
    }

    /** Writes the report on the tests that have finished so far, and returns it. Returns null if none has. */
    public SweepReport writeReport() throws IOException {
        if (finished.isEmpty()) {
            return null;
        }
        Stream<String> ignored = finished.entrySet().stream()
                .filter(test -> !test.getValue().condition(Conditions.IGNORED).isEmpty())
                .map(test -> test.getKey().series().name() + " ran without the options "
                        + test.getValue().condition(Conditions.IGNORED) + ".").distinct();
        Stream<String> duplicates = grid.duplicates(finished).entrySet().stream()
                .map(one -> grid.label(one.getKey()) + " gets no verdict, because " + one.getValue() + ".");
        Stream<String> interpreters = grid.series().stream().flatMap(this::mixedInterpreters);
        // Earlier tests had the same variables, or the sweep would have refused them.
        Stream<String> variables = InheritedVariables.ofNodes().remark().stream();
        Stream<String> mixed = tests.store().run().earlier().flatMap(Environment::mixedPrograms).stream();
        List<String> warnings = Streams.concat(mixed, interpreters, variables, ignored, duplicates).toList();
        SweepReport report = new SweepReport(grid, finished, explanations, warnings, !isComplete);
        report.write(tests.store().directory(), command);
        return report;
    }

    /** All series at one rate. */
    private final class AtRate implements Group<Series> {
        private final double rate;

        AtRate(double rate) {
            this.rate = rate;
        }

        @Override
        public List<Series> variants() {
            return grid.series();
        }

        @Override
        public Series reference(Series series) {
            return series.reference(grid.series());
        }

        @Override
        public int rounds(Series series) {
            return grid.rounds(series, rate, finished).size();
        }

        @Override
        public void measure(List<Series> variants, int round) throws IOException, InterruptedException {
            for (Series series : variants) {
                Point point = grid.point(series, rate, round);
                finished.put(point, measureAndRecord(point));
                progress.advance(List.of(describe(point)), finished.size()).forEach(console);
                afterTest();
            }
        }

        @Override
        public boolean isDecided(Series series, StoppingRule rule) {
            return SeriesComparison.at(rate, grid, finished).stream()
                    .filter(comparison -> comparison.series().equals(grid.label(series)))
                    .allMatch(comparison -> comparison.isDecided(rule));
        }
    }

    /** Tests the series in turn until every search has ended, so that a noisy hour affects all alike. */
    private void search() throws IOException, InterruptedException {
        KneeSearch search = new KneeSearch(grid.rates().getFirst(), MOST_RATE, grid.mostP99(), grid.repetitions());
        Map<Series, SortedMap<Double, List<TestFigures>>> tried = new HashMap<>();
        for (int before = -1; before < finished.size(); ) {
            before = finished.size();
            for (Series series : grid.series()) {
                SortedMap<Double, List<TestFigures>> its = tried.computeIfAbsent(series, key -> new TreeMap<>());
                double rate = search.next(its);
                if (!Double.isNaN(rate)) {
                    List<TestFigures> same = its.computeIfAbsent(rate, key -> new ArrayList<>());
                    Point point = new Point(finished.size(), series, series.label(grid.series()), rate,
                            same.size() + 1);
                    same.add(undisturbed(point));
                    finished.put(point, same.getLast());
                    console.accept("[" + finished.size() + "] " + describe(point));
                    afterTest();
                }
            }
        }
    }

    /**
     * Runs a test again when it was not carried while other programs used more than half of the processors. The search
     * ends with an error after {@link #ATTEMPTS} such tests, because its result would describe those programs.
     */
    private TestFigures undisturbed(Point point) throws IOException, InterruptedException {
        TestFigures figures = earlier.find(point);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            figures = figures == null || attempt > 0 ? measureAndRecord(point) : figures;
            if (!figures.isDisturbed() || Knee.carried(new RateStep(point.rate(), List.of(figures)), grid.mostP99())) {
                return figures;
            }
            console.accept(point.label() + " did not carry " + Numbers.format(point.rate()) + "/s while other programs "
                    + "used " + Math.round(PERCENT * figures.others()) + " % of the processors.");
        }
        throw new ExperimentException("The machine is too busy to find a knee. When it is quiet, repeat the command "
                + "with --resume.");
    }

    private TestFigures measureAndRecord(Point point) throws IOException, InterruptedException {
        try (Closeable _ = tests.store().watch(point)) {
            List<String> before = isSameProgram ? List.of() : interpreters(point.series());
            TestFigures figures = tests.measure(point, watched(), before.isEmpty() ? "" : before.getLast());
            tests.store().run().store(environment.get(), isSameProgram ? grid.programs() : programs);
            return figures;
        }
    }

    /** Returns the interpreter of each finished test of a series that had one. */
    private List<String> interpreters(Series series) {
        return Maps.filterKeys(finished, point -> point.series().equals(series)).values().stream()
                .map(test -> test.condition(Conditions.INTERPRETER)).filter(name -> !name.isEmpty()).toList();
    }

    /** Returns a sentence if the tests of a series ran on several interpreters. */
    private Stream<String> mixedInterpreters(Series series) {
        List<String> all = interpreters(series).stream().distinct().toList();
        return all.size() < 2 ? Stream.empty() : Stream.of("The tests of " + grid.label(series) + " ran on "
                + String.join(", and on ", all) + ". They were pooled because of --same-program.");
    }

    /** Returns the files whose change ends the sweep. The record notes a change of any other, for the report. */
    private Fingerprint watched() {
        return isSameProgram ? programs.onlyCode() : programs;
    }

    /**
     * Writes a partial report, so that even {@code kill -9} leaves a true one. Warns of a busy machine once, so that
     * the user need not wait for figures that mean little.
     */
    private void afterTest() throws IOException {
        writeReport();
        Optional<Block.Warning> busy = tests.store().run().earlier().flatMap(Block.Warning::ofBusyMachine);
        if (busy.isPresent() && !hasWarned) {
            hasWarned = true;
            console.accept(busy.get().line());
        }
    }

    private String describe(Point point) throws IOException {
        TestFigures test = finished.get(point);
        List<String> parts = new ArrayList<>();
        if (!Double.isNaN(test.get(SweepFigure.THROUGHPUT))) {
            parts.add(Numbers.format(test.get(SweepFigure.THROUGHPUT)) + "/s");
        }
        if (!Double.isNaN(test.get(SweepFigure.ADD_P99))) {
            parts.add("add p50 " + Numbers.format(test.get(SweepFigure.ADD_P50)) + " ms");
            parts.add("add p99 " + Numbers.format(test.get(SweepFigure.ADD_P99)) + " ms");
        }
        parts.addAll(new RateStep(point.rate(), List.of(test)).flaws());
        if (!test.limit().isEmpty()) {
            parts.add("limit: " + test.limit());
        }
        if (test.valid() != Verdict.VALID) {
            parts.add(test.valid().remark());
        }
        String line = point.title() + ": " + String.join(", ", parts);
        return test.valid() == Verdict.VALID ? line : line + ". " + tests.explain(point);
    }
}
