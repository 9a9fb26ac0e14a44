package gcounter.node.simulation;

import static gcounter.node.simulation.ScriptedCluster.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import gcounter.testkit.TestSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Searches for the worst moment of each guarantee that has a time in it. A seed chooses the cluster, its commit
 * interval, its past and the moment of the fault. Most tests then send one request and nothing more, because further
 * requests would repair what the first one needs. Each test prints the worst time that it has found.
 * {@code -Dsimulation.count} sets the number of seeds.
 */
class WorstMomentTest {
    private static final int SEEDS = Integer.getInteger("simulation.count", TestSize.of(100, 1_000));
    private static final int[] SIZES = {1, 2, 3, 3, 3, 4, 5, 5, 8, 25};
    private static final int LOAD_MILLIS = 3_000;

    private String test;
    private Random random;
    private ScriptedCluster cluster;
    /** The cluster's commit interval in milliseconds, rounded up. */
    private long interval;

    private record Trial(long seed, long millis) {}

    @BeforeEach
    void name(TestInfo info) {
        test = info.getDisplayName();
    }

    @Test
    void allSeeAnAddWithinASecond() {
        assertWorst(1_000, search(NodeRig.DURABLE, node -> {
            cluster.millisUntilReply(cluster.add(node));
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    @Test
    void allSeeAnAddWithinASecondWhenEarlierNodesDie() {
        assertWorst(1_000, search(NodeRig.DURABLE, node -> {
            cluster.millisUntilAllSeeEveryAdd();
            cluster.millisUntilReply(cluster.add(node)); // so that the next news may have to wait for its round
            for (int i = 0; i < node; i++) {
                int earlier = i;
                if (earlier == 0 || random.nextBoolean()) {
                    cluster.agenda.in(upTo(1_000), () -> cluster.kill(earlier));
                }
            }
            cluster.pass(upTo(2_000));
            cluster.millisUntilReply(cluster.add(node));
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    /** The new relay finds both adds in the store, so their gossip brings it no news. */
    @Test
    void allSeeAnAddWithinASecondWhenTheRelayRestarts() {
        assertWorst(1_000, search(NodeRig.DURABLE, node -> {
            if (node == 0) {
                return 0;
            }
            cluster.millisUntilReply(cluster.add(node));
            cluster.millisUntilAllSeeEveryAdd();
            cluster.pass(upTo(1_000));
            cluster.kill(0);
            long other = cluster.add(cluster.size() - 1);
            cluster.millisUntilReply(cluster.add(node));
            cluster.millisUntilReply(other);
            cluster.agenda.in(upTo(1_000), () -> cluster.start(0));
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    /** Under load, several rounds are unconfirmed at once, and reads bring totals before gossip does. */
    @ParameterizedTest(name = "under load, with mixed options, when the relay {0}")
    @CsvSource({"stays, false, false", "dies, true, false", "restarts, true, true"})
    void allSeeEveryAddWithinASecondUnderLoad(String fate, boolean dies, boolean restarts) {
        assertWorst(1_000, search(NodeRig.DURABLE, reader -> {
            mixOptions();
            repeat(20 + upTo(400), () -> cluster.add(random.nextInt(cluster.size())));
            repeat(50 + upTo(2_000), () -> cluster.read(0));
            repeat(50 + upTo(2_000), () -> cluster.read(reader));
            double killedAt = 900 + 600 * random.nextDouble();
            if (dies) {
                cluster.agenda.in(killedAt, () -> cluster.kill(0));
            }
            if (restarts) {
                cluster.agenda.in(killedAt + 700 * random.nextDouble(), () -> cluster.start(0));
            }
            return cluster.slowestSpread(LOAD_MILLIS + 2_000);
        }));
    }

    /** Restarts each node with options of its own. */
    private void mixOptions() {
        for (int node = 0; node < cluster.size(); node++) {
            FlusherSettings settings = random.nextBoolean() ? NodeRig.DURABLE : NodeRig.FRESH;
            cluster.start(node, settings.withCommitNanos(Scenario.commitNanos(random)));
        }
        cluster.pass(100 + upTo(2_000));
    }

    /** Schedules a request at random times, so many milliseconds apart on average. */
    private void repeat(long meanGap, Runnable request) {
        for (double at = 0; at < LOAD_MILLIS; at += meanGap * random.nextExponential()) {
            cluster.agenda.in(at, request);
        }
    }

    @Test
    void allSeeAnAddWithinASecondWhenItsMessageToTheRelayIsLost() {
        assertWorst(1_000, search(NodeRig.DURABLE, node -> {
            cluster.millisUntilReply(cluster.add(0)); // the relay's gossip makes it known
            cluster.millisUntilAllSeeEveryAdd();
            cluster.millisUntilReply(cluster.add(node));
            AtomicBoolean isFirst = new AtomicBoolean(true);
            cluster.loses = (from, to) -> from == node && to == 0 && isFirst.getAndSet(false);
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    @Test
    void allAgreeTenSecondsAfterAPartition() {
        assertWorst(10_000, search(NodeRig.DURABLE, node -> {
            int side = random.nextBoolean() ? random.nextInt() : 1 << random.nextInt(cluster.size());
            boolean cutsStore = random.nextBoolean();
            cluster.loses = (from, to) -> from != STORE && to != STORE && (side >> from & 1) != (side >> to & 1);
            cluster.pass(upTo(20_000));
            cluster.millisUntilReply(cluster.add(node));
            cluster.loses = cluster.loses.or((from, to) -> cutsStore && to == STORE);
            cluster.pass(upTo(20_000));
            cluster.heal();
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    @Test
    void allAgreeTenSecondsAfterARestart() {
        assertWorst(10_000, search(NodeRig.DURABLE, node -> {
            cluster.loses = (from, to) -> from == node && to != STORE;
            cluster.millisUntilReply(cluster.add(node));
            cutOffTheStore();
            cluster.start(node);
            cluster.pass(upTo(20_000));
            cluster.heal();
            return cluster.millisUntilAllSeeEveryAdd();
        }));
    }

    @Test
    void aRequestThatCantFinishGetsAnErrorAfterFourSeconds() {
        assertWorst(4_001, search(NodeRig.FRESH, node -> {
            cutOffTheStore();
            if (random.nextBoolean()) {
                cluster.start(node);
            }
            cluster.pass(upTo(20_000));
            long request = addOrRead(node);
            long millis = cluster.millisUntilReply(request);
            return "error".equals(cluster.reply(request)) ? millis : ScriptedCluster.TOO_LONG;
        }));
    }

    @Test
    void aNodeRecoversWithinASecondOfAnOutage() {
        assertWorst(1_000, search(NodeRig.FRESH, node -> {
            cutOffTheStore();
            return recovery(node);
        }));
    }

    @Test
    void aNodeThatStartedDuringAnOutageRecoversWithinFiveSeconds() {
        assertWorst(5_000, search(NodeRig.FRESH, node -> {
            cutOffTheStore();
            cluster.start(node);
            return recovery(node);
        }));
    }

    /** Ends the outage, and returns the time until a request succeeds, less the commit interval. */
    private long recovery(int node) {
        cluster.pass(upTo(20_000));
        long request = addOrRead(node);
        cluster.pass(upTo(30_000));
        cluster.heal();
        long millis = cluster.millisUntilReply(request);
        while ("error".equals(cluster.reply(request)) && millis < ScriptedCluster.TOO_LONG) {
            request = addOrRead(node);
            millis += 1 + cluster.millisUntilReply(request);
        }
        return millis - interval;
    }

    @ParameterizedTest(name = "99 % of single adds, after {0} adds under loss")
    @CsvSource({"0, 400", "50, 70"})
    void mostAddsAreQuickWithATenthOfTheMessagesLost(int earlierAdds, int bound) {
        List<Trial> trials = search(NodeRig.DURABLE, node -> {
            cluster.latency = () -> 2 * random.nextExponential();
            cluster.loses = (from, to) -> random.nextInt(10) == 0;
            for (int i = 0; i < earlierAdds; i++) {
                cluster.millisUntilReply(cluster.add(node));
            }
            cluster.pass(upTo(5_000));
            return cluster.millisUntilReply(cluster.add(node)) - interval;
        });
        assertWorst(bound, trials.subList(0, trials.size() - trials.size() / 100));
    }

    /** Loses either the calls or their answers. */
    private void cutOffTheStore() {
        boolean losesCalls = random.nextBoolean();
        cluster.loses = (from, to) -> (losesCalls ? to : from) == STORE;
    }

    private long addOrRead(int node) {
        return random.nextBoolean() ? cluster.add(node) : cluster.read(node);
    }

    /** Runs a trial at a random node for each seed, and returns their times, the worst last. */
    private List<Trial> search(FlusherSettings settings, IntToLongFunction trial) {
        List<Trial> trials = new ArrayList<>();
        for (long seed = Simulations.FIRST_SEED; seed < Simulations.FIRST_SEED + SEEDS; seed++) {
            random = new Random(new SplittableRandom(seed).nextLong()); // Random starts alike for close seeds
            startClusterWithAPast(settings);
            trials.add(new Trial(seed, trial.applyAsLong(random.nextInt(cluster.size()))));
        }
        trials.sort(Comparator.comparingLong(Trial::millis));
        return trials;
    }

    private void startClusterWithAPast(FlusherSettings settings) {
        long commitNanos = Scenario.commitNanos(random);
        interval = (long) Math.ceil(commitNanos / (double) Agenda.MILLI);
        int size = SIZES[random.nextInt(SIZES.length)];
        cluster = new ScriptedCluster(size, settings.withCommitNanos(commitNanos), random);
        cluster.pass(10);
        for (long adds = upTo(20); adds > 0; adds--) {
            cluster.pass(upTo(500));
            cluster.millisUntilReply(cluster.add(random.nextInt(cluster.size())));
        }
        cluster.pass(upTo(20_000));
    }

    /** A random number below the bound. Small ones are more likely. */
    private long upTo(int bound) {
        return (long) (bound * Math.pow(random.nextDouble(), 3));
    }

    private void assertWorst(long bound, List<Trial> trials) {
        Trial worst = trials.get(trials.size() - 1);
        System.out.println(test + ": " + worst);
        assertThat(worst.millis()).as("milliseconds with seed %d", worst.seed()).isLessThanOrEqualTo(bound);
    }
}
