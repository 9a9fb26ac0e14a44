package gcounter.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.report.Estimate;
import gcounter.bench.report.Score;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;

/** Measures contenders whose speed is made up, until the schedule is empty. */
class ScheduleTest {
    private static final int TOO_MANY = 500;

    private final Random random = new Random(5);
    private final Map<Contender, List<Double>> forks = new HashMap<>();
    private final List<Contender> order = new ArrayList<>();

    private static Contender node(String name, String window) {
        return new Contender("gcounter.bench.wholenode.NodeBenchmark.request", Mode.Throughput,
                Map.of("node", name, "mix", "adds", "window", window), BuiltVariant.NONE);
    }

    private List<Score> scores() {
        return forks.entrySet().stream().map(entry -> {
            Score unmeasured = entry.getKey().unmeasured();
            return new Score(unmeasured.benchmark(), unmeasured.mode(), 1, unmeasured.params(), "ops/s", Map.of(
                    Score.MEAN, new Estimate(entry.getValue().stream().mapToDouble(fork -> fork).toArray())));
        }).toList();
    }

    /** @param noise by contender, as a share of its speed */
    private void run(int wanted, Map<Contender, Double> noise) {
        run(wanted, StoppingRule.within(Duration.ofHours(1)), noise);
    }

    private void run(int wanted, StoppingRule rule, Map<Contender, Double> noise) {
        Schedule schedule = new Schedule(List.copyOf(noise.keySet()), wanted, rule);
        for (List<Schedule.Round> open = schedule.next(scores()); !open.isEmpty() && order.size() < TOO_MANY;
                open = schedule.next(scores())) {
            open.forEach(round -> round.contenders().forEach(contender -> {
                order.add(contender);
                forks.computeIfAbsent(contender, unseen -> new ArrayList<>())
                        .add(1e6 * Math.exp(noise.get(contender) * random.nextGaussian()));
            }));
        }
    }

    @Test
    void runsContendersInTurn() {
        Contender counter = node("counter", "64");
        Contender mutex = node("mutex", "64");
        run(4, Map.of(counter, 0.1, mutex, 0.1));
        assertThat(order).hasSize(8);
        for (int round = 0; round < 4; round++) {
            assertThat(order.subList(2 * round, 2 * round + 2)).containsExactlyInAnyOrder(counter, mutex);
        }
    }

    @Test
    void leavesOutWhatIsDecided() {
        Contender counter = node("counter", "4096");
        Contender quiet = node("mutex", "4096");
        Contender noisy = node("floor", "4096");
        run(0, Map.of(counter, 0.005, quiet, 0.005, noisy, 0.05));
        assertThat(forks.get(quiet)).hasSize(6);
        assertThat(forks.get(noisy)).hasSizeGreaterThan(6).hasSameSizeAs(forks.get(counter));
    }

    @Test
    void goesOnUntilEachFigureIsKnown() {
        Contender counter = node("counter", "4096");
        Contender noisy = node("mutex", "4096");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.001, noisy, 0.3));
        assertThat(forks.get(noisy)).hasSizeGreaterThan(8);
        double[] last = forks.get(noisy).stream().mapToDouble(fork -> fork).toArray();
        assertThat(new Estimate(last).error()).isLessThan(0.15 * new Estimate(last).mean());
    }

    @Test
    void sparesContendersThatNoHeadlineIsAboutWhenTimeIsShort() {
        Contender counter = node("counter", "4096");
        Contender rival = node("mutex", "4096");
        Contender floor = node("floor", "4096");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.05, rival, 0.05, floor, 0.3));
        assertThat(forks.get(floor)).hasSize(3);
        assertThat(forks.get(rival)).hasSizeGreaterThan(6).hasSameSizeAs(forks.get(counter));
    }

    @Test
    void keepsAllRivalsWhereSeveralHeadlinesHaveABestOfTheirOwn() {
        Contender counter = cold("counter");
        Contender dear = cold("cas_per_add");
        run(0, StoppingRule.forMany(Duration.ofHours(1)), Map.of(counter, 0.05, cold("mutex"), 0.05, dear, 0.5));
        assertThat(forks.get(dear)).hasSizeGreaterThan(6);
    }

    @Test
    void goesOnUntilEveryHeadlineAboutTheContendersIsDecided() {
        Contender counter = cold("counter");
        Contender mutex = cold("mutex");
        Schedule schedule = new Schedule(List.of(counter, mutex), 0, StoppingRule.forMany(Duration.ofHours(1)));
        Score clear = cold(counter, 100, 101, 102);
        assertThat(schedule.next(List.of(clear, cold(mutex, 100, 101, 102)))).isEmpty();
        assertThat(schedule.next(List.of(clear, cold(mutex, 90, 110, 100)))).hasSize(1);
    }

    /** Three forks with the same CPU time, and with these latencies. */
    private static Score cold(Contender contender, double... latencies) {
        Score unmeasured = contender.unmeasured();
        return new Score(unmeasured.benchmark(), unmeasured.mode(), 1, unmeasured.params(), "s/op",
                Map.of(Score.CPU, new Estimate(80, 81, 82), "p50", new Estimate(latencies)));
    }

    private static Contender cold(String name) {
        return new Contender("gcounter.bench.wholenode.ColdBenchmark.requests", Mode.SingleShotTime,
                Map.of("node", name, "requests", "3000"), BuiltVariant.NONE);
    }

    @Test
    void goesOnWithTheHeadlinesFirst() {
        Contender headline = node("counter", "4096");
        Contender other = node("counter", "128");
        run(0, Map.of(headline, 0.03, node("mutex", "4096"), 0.03, other, 0.03, node("mutex", "128"), 0.03));
        int decided = order.lastIndexOf(headline);
        assertThat(order.subList(0, decided)).filteredOn(other::equals).hasSize(3);
        assertThat(order.subList(decided, order.size())).contains(other);
    }

    @Test
    void completesTheRoundThatWasInterrupted() {
        Contender counter = node("counter", "64");
        Contender mutex = node("mutex", "64");
        forks.put(counter, new ArrayList<>(List.of(1.0, 1.0)));
        forks.put(mutex, new ArrayList<>(List.of(1.0)));
        run(2, Map.of(counter, 0.1, mutex, 0.1));
        assertThat(order).containsExactly(mutex);
    }
}
