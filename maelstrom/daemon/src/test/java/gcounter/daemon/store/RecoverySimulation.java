package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.keyed.KeyedAdds;
import gcounter.daemon.store.FaultyEtcd.Fault;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * One random schedule of two daemons with {@link SteadyClients}, and one fault. The rate of successes has to be back
 * within 5 s of the fault's end. The clients load the daemons with up to 80 % of their capacity, hedges and repeats
 * included. Times are milliseconds.
 */
final class RecoverySimulation {
    private static final List<String> NODES = List.of("n0", "n1");
    /** A node commits so many keys in a round trip. Adds without keys have no such limit, and come at the same rate. */
    private static final int GROUP = 100;
    private static final int RECOVERY = 5_000;
    /** For how long the successes are counted. */
    private static final int WINDOW = 5_000;
    private static final int ANSWER_TIME = 4_000;
    private static final double MOST = 0.99;

    private final Timeline time = new Timeline();
    private final EtcdModel model = new EtcdModel(time);
    private final SimulatedDaemon[] daemons = new SimulatedDaemon[SteadyClients.NODES];
    private final Random random;
    private final int roundTrip;
    private final double load;
    private final SteadyClients.Habits habits;
    private final Fault fault;
    private final int faultMillis;
    private final boolean killsANode;
    private final FaultyEtcd etcd;
    private final SteadyClients clients;

    RecoverySimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong()); // adjacent seeds would begin alike
        roundTrip = any(List.of(100, 200, 300));
        load = any(List.of(0.4, 0.8, 0.8));
        habits = new SteadyClients.Habits(random.nextInt(5) > 0, any(List.of(0, 1500, SteadyClients.NEVER)),
                random.nextBoolean(), random.nextBoolean(), any(List.of(0.0, 0.01, 0.2)));
        fault = any(List.copyOf(EnumSet.complementOf(EnumSet.of(Fault.NONE))));
        faultMillis = random.nextInt(2_000, 10_000);
        killsANode = random.nextInt(4) == 0;
        etcd = new FaultyEtcd(model, time, random, roundTrip / 2);
        clients = new SteadyClients(habits, node -> daemons[node], time, random);
    }

    void run() throws IOException {
        start(0);
        start(1);
        time.pass(2_000);
        double capacity = SteadyClients.NODES * GROUP * 1000.0 / (roundTrip + Fault.NONE.meanRoundTrip());
        double rate = load * capacity / habits.requestsPerAdd(roundTrip);
        clients.start(rate);
        time.pass(WINDOW);
        etcd.start(fault, faultMillis);
        time.pass(faultMillis);
        if (killsANode) {
            daemons[0].kill();
            start(0);
        }
        time.pass(RECOVERY);
        checkRecovery(rate);
        checkTotal();
    }

    private void start(int node) {
        daemons[node] = new SimulatedDaemon(NODES.get(node), NODES, Duration.ofMinutes(10), etcd, time, random);
    }

    private void checkRecovery(double rate) {
        long from = time.now();
        long to = from + WINDOW;
        time.pass(WINDOW + ANSWER_TIME);
        // Successes come in groups, and a group that was refused comes up to three round trips late.
        long expected = (long) (MOST * rate * (WINDOW - 3 * roundTrip) / 1000);
        assertThat(clients.successes(from, to)).as("the successes from 5 to 10 s after the fault")
                .isGreaterThanOrEqualTo(expected);
        if (!habits.retries()) { // retries bring back the adds of the fault, so there is more than 80 % load for long
            // After five round trips, a backlog makes clients hedge more often, and a few more adds time out.
            boolean hedgesEarly = habits.hedgeAfter() == 5 * roundTrip;
            assertThat(clients.acknowledgedPart(from, to)).as("the part of the adds from then that succeeds")
                    .isGreaterThanOrEqualTo(hedgesEarly ? 0.9 : MOST);
        }
    }

    private void checkTotal() throws IOException {
        clients.stop();
        time.pass(30_000);
        long stored = 0;
        for (String node : NODES) {
            stored += model.total(SimulatedDaemon.slot(node + (habits.hasKeys() ? KeyedAdds.SUFFIX : "")));
        }
        long acknowledged = clients.successes(0, time.now());
        long most = habits.hasKeys() ? clients.begun() : clients.attempts();
        assertThat(stored).as("the total").isBetween(acknowledged, most);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "round trip " + roundTrip + " ms, load " + load + ", " + habits + ", " + fault + " for " + faultMillis
                + " ms" + (killsANode ? ", then a kill" : "");
    }
}
