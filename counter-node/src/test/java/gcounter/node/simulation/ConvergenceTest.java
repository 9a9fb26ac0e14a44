package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.testkit.TestSize;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How fast an add spreads to every node of a healthy cluster, and how many messages that takes, at 100 operations a
 * second over all nodes. A third are adds, and a message takes a millisecond. The figures are exact, because clock and
 * seeds are fixed.
 */
class ConvergenceTest {
    private static final int SEEDS = TestSize.of(1, 5);
    private static final int SECONDS = 30;

    private ScriptedCluster cluster;

    @ParameterizedTest
    @CsvSource({"3, 0.9", "5, 1.1", "20, 1.9"})
    void spreadsAnAddWithinASecond(int count, double messagesPerOperation) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            start(count, new Random(seed));
            cluster.messages = 0;
            long slowest = load(new Random(seed));
            assertThat(slowest).as("slowest spread in milliseconds, seed %d", seed).isLessThanOrEqualTo(1_000);
            assertThat(cluster.messages / (100.0 * SECONDS))
                    .as("messages between servers for an operation, seed %d", seed)
                    .isLessThanOrEqualTo(messagesPerOperation);
        }
    }

    @ParameterizedTest
    @CsvSource({"3", "5", "20"})
    void spreadsAnAddWithinASecondWithoutTheRelay(int count) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            start(count, new Random(seed));
            load(new Random(seed));
            cluster.kill(0);
            assertThat(load(new Random(seed))).as("slowest spread in milliseconds, seed %d", seed)
                    .isLessThanOrEqualTo(1_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"3", "20"})
    void sendsLessThanAMessagePerSecondWhenIdle(int count) {
        start(count, new Random(1));
        load(new Random(1));
        cluster.pass(60_000);
        cluster.messages = 0;
        cluster.pass(60_000);
        assertThat(cluster.messages / 60.0 / count).as("messages for a node and second").isBetween(0.1, 0.99);
    }

    @Test
    void spreadsASingleAddWithAFewMessagesForEachNode() {
        start(25, new Random(1));
        cluster.pass(100);
        cluster.messages = 0;
        cluster.add(24);
        cluster.pass(800);
        assertThat(cluster.lowestValue()).isEqualTo(1);
        assertThat(cluster.messages).isLessThan(5 * 25);
    }

    private void start(int count, Random random) {
        cluster = new ScriptedCluster(count, NodeRig.DURABLE, random);
        cluster.pass(1_000);
    }

    /** The slowest spread of an acknowledged add to all nodes, in milliseconds. */
    private long load(Random random) {
        for (int ms = 0; ms < SECONDS * 1000; ms++) {
            if (random.nextInt(30) == 0) {
                int node = random.nextInt(cluster.size());
                cluster.agenda.in(ms, () -> cluster.add(node));
            }
        }
        long slowest = cluster.slowestSpread(SECONDS * 1000 + 2000);
        assertThat(cluster.millisUntilAllSeeEveryAdd()).as("further time until every node has all adds").isZero();
        assertThat(cluster.lowestValue()).as("the load has reached every node").isPositive();
        return slowest;
    }
}
