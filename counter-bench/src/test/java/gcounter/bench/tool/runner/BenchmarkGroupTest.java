package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;

/** Runs rounds on trials whose speed is simulated. A fork takes ten seconds. */
class BenchmarkGroupTest implements BenchmarkGroup.Instrument {
    private final Random random = new Random(5);
    private final Map<Trial, List<Double>> forks = new HashMap<>();
    private final List<Trial> order = new ArrayList<>();
    private final List<String> console = new ArrayList<>();
    private Map<Trial, Double> noise;
    private List<Score> stored;

    private static Trial node(String name, String window) {
        return new Trial("gcounter.bench.wholenode.NodeBenchmark.request", Mode.Throughput,
                Map.of("node", name, "mix", "adds", "window", window), BuiltVariant.NONE);
    }

    @Override
    public List<Score> scores() {
        return stored != null ? stored : forks.entrySet().stream().map(entry -> {
            double[] values = entry.getValue().stream().mapToDouble(fork -> fork).toArray();
            ResultKey key = entry.getKey().resultKey();
            if (key.description().hasScore()) {
                return Sample.score(key, "ops/s", values);
            }
            Figure cpu = new Figure("us/op", new ForkValues(values));
            return new Score(key, Conditions.NONE, Map.of(AuxCounter.CPU, cpu));
        }).toList();
    }

    @Override
    public void measure(List<Trial> trials, int round) {
        order.addAll(trials);
        trials.forEach(one -> forks.computeIfAbsent(one, unseen -> new ArrayList<>())
                .add(1e6 * Math.exp(noise.get(one) * random.nextGaussian())));
    }

    /** @param shares the noise of each trial, as a share of its speed */
    private List<BenchmarkGroup> run(int count, Map<Trial, Double> shares) throws Exception {
        return run(count, StoppingRule.within(Duration.ofHours(1)), shares);
    }

    private List<BenchmarkGroup> run(int count, StoppingRule rule, Map<Trial, Double> shares) throws Exception {
        noise = shares;
        List<BenchmarkGroup> groups = BenchmarkGroup.of(shares.keySet().stream().sorted(Comparator.comparing(
                one -> one.variant().name() + new TreeMap<>(one.params()))).toList(), this, Criteria.USUAL);
        (count > 0 ? Rounds.exactly(count) : Rounds.atLeast(0, rule))
                .run(groups, () -> Duration.ofSeconds(10L * order.size()), console::add);
        return groups;
    }

    private static Trial variant(String name) {
        Trial counter = node("counter", "64");
        return new Trial(counter.benchmark(), counter.mode(), counter.params(),
                new BuiltVariant(name, null, new NodeJvm(null, "")));
    }

    @Test
    void comparesAnOptionWithNowAndLetsADecidedRevisionDropOut() throws Exception {
        BenchmarkGroup group =
                run(0, Map.of(variant("before"), 0.001, variant("now"), 0.001, variant("zgc"), 0.08)).get(0);
        assertThat(group.compared()).map(group::reference).containsExactly(variant("before"), variant("now"));
        assertThat(forks.get(variant("before"))).hasSize(6);
        assertThat(forks.get(variant("zgc"))).hasSizeGreaterThan(6).hasSameSizeAs(forks.get(variant("now")));
    }

    @Test
    void spendsNoBudgetOnAFigureThatIsNotMeasured() throws Exception {
        run(0, Map.of(variant("before"), Double.NaN, variant("now"), Double.NaN));

        assertThat(forks.get(variant("now"))).hasSize(StoppingRule.RELIABLE_ROUNDS);
    }

    @Test
    void startsNoRoundThatWouldExceedTheBudget() throws Exception {
        run(0, StoppingRule.within(Duration.ofSeconds(59)), Map.of(variant("before"), 0.1, variant("now"), 0.1));
        assertThat(order).hasSize(4);
        assertThat(console).containsExactly("the time is over; --budget gives more (a round takes 20 s)");
    }

    @Test
    void aForkWithoutAFigureCostsOnlyItsOwnRound() throws Exception {
        forks.put(variant("before"), List.of(1.0, 10.0, 100.0));
        forks.put(variant("now"), List.of(Double.NaN, 20.0, 200.0));
        run(3, Map.of(variant("before"), 0.0, variant("now"), 0.0));
        Ratio ratio = Axes.cases(scores(), Criteria.USUAL).get(0).pairs().get(0).compare(Description.SCORE).ratio();
        assertThat(order).isEmpty();
        assertThat(ratio.factor()).isCloseTo(2, within(1e-9));
    }

    @Test
    void runsTrialsInTurn() throws Exception {
        Trial counter = node("counter", "64");
        Trial mutex = node("mutex", "64");
        run(4, Map.of(counter, 0.1, mutex, 0.1));
        assertThat(order).hasSize(8);
        for (int round = 0; round < 4; round++) {
            assertThat(order.subList(2 * round, 2 * round + 2)).containsExactlyInAnyOrder(counter, mutex);
        }
    }

    @Test
    void leavesOutWhatIsDecided() throws Exception {
        Trial counter = node("counter", "4096");
        Trial quiet = node("mutex", "4096");
        Trial noisy = node("floor", "4096");
        run(0, Map.of(counter, 0.005, quiet, 0.005, noisy, 0.05));
        assertThat(forks.get(quiet)).hasSize(6);
        assertThat(forks.get(noisy)).hasSizeGreaterThan(6).hasSameSizeAs(forks.get(counter));
    }

    @Test
    void goesOnUntilEachFigureIsKnown() throws Exception {
        Trial counter = node("counter", "4096");
        Trial noisy = node("mutex", "4096");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.001, noisy, 0.3));
        assertThat(forks.get(noisy)).hasSizeGreaterThan(8);
        double[] last = forks.get(noisy).stream().mapToDouble(fork -> fork).toArray();
        assertThat(new ForkValues(last).error()).isLessThan(0.15 * new ForkValues(last).mean());
    }

    @Test
    void sparesTrialsThatNoHeadlineIsAboutWhenTimeIsShort() throws Exception {
        Trial counter = node("counter", "4096");
        Trial mutex = node("mutex", "4096");
        Trial floor = node("floor", "4096");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.05, mutex, 0.05, floor, 0.3));
        assertThat(forks.get(floor)).hasSize(6);
        assertThat(forks.get(mutex)).hasSizeGreaterThan(6).hasSameSizeAs(forks.get(counter));
    }

    @Test
    void keepsAllBaselinesWhereSeveralHeadlinesHaveABestOfTheirOwn() throws Exception {
        Trial counter = cold("counter");
        Trial dear = cold("cas_per_add");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.05, cold("mutex"), 0.05, dear, 0.5));
        assertThat(forks.get(dear)).hasSizeGreaterThan(6);
    }

    @Test
    void goesOnUntilEveryHeadlineAboutTheTrialsIsDecided() {
        Trial counter = cold("counter");
        Trial mutex = cold("mutex");
        BenchmarkGroup group = BenchmarkGroup.of(List.of(counter, mutex), this, Criteria.USUAL).get(0);
        StoppingRule rule = StoppingRule.forMany(Duration.ofHours(1));
        Score steady = cold(counter, 100, 101, 102, 100, 101, 102);
        stored = List.of(steady, cold(mutex, 100, 101, 102, 100, 101, 102));
        assertThat(group.isDecided(mutex, rule)).isTrue();
        stored = List.of(steady, cold(mutex, 90, 110, 100, 90, 110, 100));
        assertThat(group.isDecided(mutex, rule)).isFalse();
    }

    /** Six forks with the same CPU time, and with these latencies. */
    private static Score cold(Trial one, double... latencies) {
        return new Score(one.resultKey(), Conditions.NONE, Map.of(
                AuxCounter.CPU, new Figure("us/op", new ForkValues(80, 81, 82, 80, 81, 82)),
                Description.P50, new Figure("us", new ForkValues(latencies))));
    }

    private static Trial cold(String name) {
        return new Trial("gcounter.bench.wholenode.ColdBenchmark.requests", Mode.SingleShotTime,
                Map.of("node", name, "requests", "3000"), BuiltVariant.NONE);
    }

    @Test
    void goesOnWithTheHeadlinesFirst() throws Exception {
        Trial headline = node("counter", "4096");
        Trial other = node("counter", "128");
        run(0, Map.of(headline, 0.03, node("mutex", "4096"), 0.03, other, 0.03, node("mutex", "128"), 0.03));
        int decided = order.lastIndexOf(headline);
        assertThat(order.subList(0, decided)).filteredOn(other::equals).hasSize(3);
        assertThat(order.subList(decided, order.size())).contains(other);
    }

    @Test
    void ofManyComparisonsEachGetsSixRoundsBeforeAHeadlineGetsMore() throws Exception {
        run(0, StoppingRule.forMany(Duration.ofSeconds(260)), Map.of(node("counter", "4096"), 0.3,
                node("mutex", "4096"), 0.3, node("counter", "128"), 0.3, node("mutex", "128"), 0.3));

        assertThat(forks.get(node("mutex", "128"))).hasSize(6);
        assertThat(forks.get(node("mutex", "4096"))).hasSize(7);
    }

    @Test
    void completesTheRoundThatWasInterrupted() throws Exception {
        Trial counter = node("counter", "64");
        Trial mutex = node("mutex", "64");
        forks.put(counter, new ArrayList<>(List.of(1.0, 1.0)));
        forks.put(mutex, new ArrayList<>(List.of(1.0)));
        run(2, Map.of(counter, 0.1, mutex, 0.1));
        assertThat(order).containsExactly(mutex);
    }

    @Test
    void theRowsOfThePictureGetSevenRoundsBeforeOthersGetTheirSecond() throws Exception {
        run(0, StoppingRule.forMany(Duration.ofSeconds(160)), Map.of(cold("counter"), 0.0, cold("mutex"), 0.0,
                node("counter", "64"), 0.3, node("mutex", "64"), 0.3));

        assertThat(forks.get(cold("mutex"))).hasSize(7);
        assertThat(forks.get(node("mutex", "64"))).hasSize(1);
    }

    @Test
    void onlyTheRivalsInTheReadmeGetTwelveRounds() throws Exception {
        Trial ours = contention("node", "1");
        Trial rival = contention("disruptor-rings", "1");
        Trial other = contention("adder+queue", "1");
        Trial rivalInBursts = contention("disruptor-rings", "64");

        run(0, StoppingRule.forMany(Duration.ofHours(1)),
                Map.of(ours, 0.0, rival, 0.0, other, 0.0, contention("node", "64"), 0.0, rivalInBursts, 0.0));

        assertThat(forks.get(ours)).hasSize(12);
        assertThat(forks.get(rival)).hasSize(12);
        assertThat(forks.get(other)).hasSize(6);
        assertThat(forks.get(rivalInBursts)).hasSize(6);
    }

    private static Trial contention(String path, String burst) {
        return new Trial("gcounter.bench.addpath.ContentionBenchmark.handlers2", Mode.Throughput,
                Map.of("path", path, "burst", burst), BuiltVariant.NONE);
    }
}
