package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import gcounter.testkit.Thorough;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hundred nodes take 33 adds a second. The page of options prints these limits. */
@Thorough
class LargeClusterTest {
    private static final int NODES = 100;
    private static final int MILLIS_BETWEEN_ADDS = 30;

    private final List<Long> adds = new ArrayList<>();
    private ScriptedCluster cluster;
    private long busyUntil;

    /** Cold JVMs make the relay late, and messages from everyone to everyone could then keep it late for good. */
    @ParameterizedTest
    @CsvSource({"300, 2000, true", "300, 1200, false", "3000, 1200, true"})
    void recoversFromASlowStartIfTheMachineHandlesEnoughMessages(int gossipMillis, int messagesPerSecond,
            boolean recovers) {
        start(NodeRig.DURABLE.withSpreadingNanos(gossipMillis * Agenda.MILLI, NodeRig.DURABLE.lookupNanos()));
        cluster.latency = () -> 500 + millisInQueue(messagesPerSecond);
        addFor(5_000);
        cluster.latency = () -> millisInQueue(messagesPerSecond);
        addFor(10_000);

        adds.clear();
        addFor(3_000);
        cluster.pass(1_000);

        assertThat(adds.stream().map(cluster::reply).allMatch("add_ok"::equals)).isEqualTo(recovers);
    }

    /** The nodes make no look-ups, which often find the add sooner. */
    @Test
    void allSeeAnAddWithinThreeSecondsWhenTheRelayDies() {
        start(NodeRig.DURABLE.withSpreadingNanos(NodeRig.DURABLE.gossipNanos(), 3_600 * Agenda.SECOND));
        cluster.pass(1_000);
        cluster.millisUntilReply(cluster.add(0)); // the relay's gossip makes it known
        cluster.millisUntilAllSeeEveryAdd();
        cluster.kill(0);

        cluster.millisUntilReply(cluster.add(NODES - 1));

        assertThat(cluster.millisUntilAllSeeEveryAdd()).isBetween(1_500L, 2_700L);
    }

    private void start(FlusherSettings settings) {
        cluster = new ScriptedCluster(NODES, settings, new Random(1));
    }

    private void addFor(int millis) {
        for (int passed = 0; passed < millis; passed += MILLIS_BETWEEN_ADDS) {
            adds.add(cluster.add(1 + cluster.random.nextInt(NODES - 1)));
            cluster.pass(MILLIS_BETWEEN_ADDS);
        }
    }

    /** Queues a message on a machine that handles one at a time, and returns how long it takes. */
    private double millisInQueue(int messagesPerSecond) {
        long now = cluster.agenda.getAsLong();
        busyUntil = Math.max(busyUntil, now) + Agenda.SECOND / messagesPerSecond;
        return (busyUntil - now) / (double) Agenda.MILLI;
    }
}
