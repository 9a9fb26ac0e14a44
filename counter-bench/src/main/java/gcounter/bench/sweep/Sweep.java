package gcounter.bench.sweep;

import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.RoundOrder;
import gcounter.bench.experiment.StoppingRule;
import gcounter.maelstrom.check.Validity;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.run.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the tests of a grid that have not been run yet, and says how it goes. Main thread. */
public final class Sweep {
    private static final int LAST_VERDICT = 2;
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MINUTE = 60;
    private static final double MOST_RATE = 1e9;
    private static final double PERCENT = 100;
    /** How often a search tries a rate while other programs keep the machine busy. */
    private static final int ATTEMPTS = 3;
    private static final RoundOrder ORDER = new RoundOrder(1);

    private final Grid grid;
    private final SweepDirectory store;
    private final TestProcess tests;
    private final StoppingRule rule;
    private final Consumer<String> console;
    private final EarlierTests earlier;
    private final Map<Point, Outcome> outcomes = new LinkedHashMap<>();

    /**
     * @param rule    adds rounds to those of the grid until it has seen enough; null for none
     * @param console takes a line for each test
     */
    public Sweep(Grid grid, SweepDirectory store, TestProcess tests, StoppingRule rule, Consumer<String> console) {
        this.grid = grid;
        this.store = store;
        this.tests = tests;
        this.rule = rule;
        this.console = console;
        this.earlier = new EarlierTests(store);
    }

    /** A test came to no verdict, or what is left of earlier ones can't be read. Says why in a sentence. */
    public static final class Stopped extends Exception {
        private static final long serialVersionUID = 1;

        Stopped(String sentence) {
            super(sentence, null, false, false);
        }
    }

    /** Runs what is left to run. */
    public void run() throws IOException, InterruptedException, Stopped {
        if (grid.isSearch()) {
            search();
        } else {
            runAll();
        }
    }

    /** What came of the tests that have ended, also where something ended the sweep early; null when none has. */
    public SweepReport report() {
        return outcomes.isEmpty() ? null : new SweepReport(grid, outcomes, rule);
    }

    /** A test of each setup in turn, so that a noisy hour strikes all, until every search has ended. */
    private void search() throws IOException, InterruptedException, Stopped {
        KneeSearch search = new KneeSearch(grid.rates().get(0), MOST_RATE, grid.mostP99(), grid.repetitions());
        Map<Setup, SortedMap<Double, List<Outcome>>> tried = new HashMap<>();
        for (int before = -1; before < outcomes.size(); ) {
            before = outcomes.size();
            for (Setup setup : grid.setups()) {
                SortedMap<Double, List<Outcome>> its = tried.computeIfAbsent(setup, key -> new TreeMap<>());
                double rate = search.next(its);
                if (!Double.isNaN(rate)) {
                    List<Outcome> same = its.computeIfAbsent(rate, key -> new ArrayList<>());
                    Point point = new Point(outcomes.size(), setup, setup.label(grid.setups()), rate, same.size() + 1);
                    same.add(undisturbed(point));
                    outcomes.put(point, same.get(same.size() - 1));
                    console.accept("[" + outcomes.size() + "] " + describe(point));
                }
            }
        }
    }

    /** Runs a test again when it was not carried because other programs kept the machine busy. */
    private Outcome undisturbed(Point point) throws IOException, InterruptedException, Stopped {
        Outcome outcome = earlier.outcome(point);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            outcome = outcome == null || attempt > 0 ? run(point) : outcome;
            if (!outcome.isDisturbed() || Knee.carried(Step.of(point.rate(), List.of(outcome)), grid.mostP99())) {
                return outcome;
            }
            console.accept(point.label() + " did not carry " + Numbers.format(point.rate()) + "/s while other programs "
                    + "used " + Math.round(PERCENT * outcome.others()) + " % of the processors.");
        }
        throw new Stopped("The machine is too busy to find a knee. The same command goes on where it stopped: start it "
                + "when the machine is quiet.");
    }

    private void runAll() throws IOException, InterruptedException, Stopped {
        List<Point> points = grid.points();
        for (Point point : points) {
            Outcome outcome = earlier.outcome(point);
            if (outcome != null) {
                outcomes.put(point, outcome);
            }
        }
        if (!outcomes.isEmpty()) {
            console.accept(outcomes.size() + " of " + points.size() + " tests have been run before.");
        }
        if (!earlier.remark().isEmpty()) {
            console.accept(earlier.remark());
        }
        long start = System.nanoTime();
        if (grid.setups().size() > 1 && outcomes.size() < points.size()) {
            warmUp();
        }
        int known = outcomes.size();
        int round = 0;
        do {
            round++;
            for (Point point : order(round)) {
                if (!outcomes.containsKey(point)) {
                    outcomes.put(point, run(point));
                    double elapsed = (System.nanoTime() - start) / NANOS;
                    console.accept("[" + outcomes.size() + (rule == null ? "/" + points.size() : "") + "] "
                            + describe(point) + timeLeft(rule == null
                                    ? elapsed / (outcomes.size() - known) * (points.size() - outcomes.size())
                                    : rule.budget().toSeconds() - elapsed));
                }
            }
        } while (round < grid.repetitions() || rule != null && !rule.isOver(undecided(), round,
                Duration.ofNanos(System.nanoTime() - start)));
    }

    /**
     * Runs each setup for a second, and forgets what came of it. The first start of a program on a JDK makes its
     * class-data archive, and would cost that setup its first round.
     */
    private void warmUp() throws IOException, InterruptedException {
        List<String> flags = Stream.concat(grid.flags().stream(),
                Stream.of("--time-limit", "1", "--warm-up", "0", "--recovery-time", "0")).toList();
        for (Point point : grid.round(1).subList(0, grid.setups().size())) {
            Path directory = store.beginWarmUp();
            tests.run(point.arguments(flags), directory, directory.resolve("output.txt"));
        }
        store.endWarmUp();
    }

    /** The tests of a round. The order of the setups changes, so that a machine that becomes slower favours none. */
    private List<Point> order(int round) {
        List<Point> points = grid.round(round);
        int setups = grid.setups().size();
        return IntStream.range(0, grid.rates().size()).mapToObj(rate -> points.subList(rate * setups,
                (rate + 1) * setups)).flatMap(same -> ORDER.of(same, round - 1).stream()).toList();
    }

    private List<Ratio> undecided() {
        return Difference.of(grid, outcomes).stream().map(one -> one.ratios().get(one.decisive())).toList();
    }

    private Outcome run(Point point) throws IOException, InterruptedException, Stopped {
        Path directory = store.begin(point);
        Path output = directory.resolve("output.txt");
        int exit = tests.run(point.arguments(grid.flags()), directory, output);
        if (exit > LAST_VERDICT || !store.hasResults(point)) {
            tests.awaitClose();
            throw new Stopped("The test of " + point.label() + " at " + Numbers.format(point.rate())
                    + "/s ended with exit status " + exit + ": " + TestProcess.lastLine(output));
        }
        return store.end(point);
    }

    private String describe(Point point) {
        Outcome outcome = outcomes.get(point);
        String valid = outcome.valid() == Validity.VALID ? "" : ", " + outcome.valid().remark();
        String limit = outcome.limit().isEmpty() ? "" : ", limit: " + outcome.limit();
        String latency = outcome.hasLatencies() ? "p50 " + Numbers.format(outcome.p50()) + " ms, p99 "
                + Numbers.format(outcome.p99()) + " ms" : Outcome.NO_LATENCIES;
        return point.label() + " at " + Numbers.format(point.rate()) + "/s: "
                + Numbers.format(outcome.achieved()) + "/s, " + latency + limit + valid;
    }

    static String timeLeft(double seconds) {
        if (seconds <= 0) {
            return "";
        }
        long rounded = Math.round(seconds);
        return rounded < 2 * MINUTE ? "  (" + rounded + " s left)"
                : "  (" + Math.round(seconds / MINUTE) + " min left)";
    }
}
