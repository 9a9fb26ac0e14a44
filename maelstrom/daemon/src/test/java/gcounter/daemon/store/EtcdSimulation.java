package gcounter.daemon.store;

import static gcounter.daemon.store.SimulatedDaemon.Caller.onSuccess;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.keyed.KeyedAdds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * One random schedule of two daemons on a model of etcd. Each add with a key has an octal digit of the counter to
 * itself, so the stored totals show how often it has counted. Times are milliseconds.
 *
 * <p>The daemons have the real core, leases and transactions, on a fake clock. Etcd expires leases, and delays and
 * loses calls. Daemons are killed, paused, suspended and cut off, also for longer than a key lives. Clients repeat
 * their adds after long quiet times. Each schedule checks four things:
 *
 * <ul>
 * <li>No key counts twice within the retention.
 * <li>Each key lives for the retention after its add's answer is due, on a lease with at most 200 keys.
 * <li>No acknowledged add is lost.
 * <li>Adds succeed again when the faults have ended, and take few calls.
 * </ul>
 */
final class EtcdSimulation {
    private static final List<String> NODES = List.of("n0", "n1");
    private static final List<Integer> RETENTIONS = List.of(15_000, 40_000, 600_000);
    private static final int KEYS = 18;
    private static final int DIGIT_BITS = 3;
    /** An add gets its answer within this time. */
    private static final int ANSWER_TIME = 5_000;

    private final Timeline time = new Timeline();
    private final EtcdModel model = new EtcdModel(time);
    private final Map<String, SimulatedDaemon> daemons = new TreeMap<>();
    private final List<Add> adds = new ArrayList<>();
    private final Random random;
    private final FaultyEtcd etcd;
    private final int retention;
    private final boolean hasKills;
    private long plainSent;
    private long plainAcknowledged;

    /** An add with a key, and what has happened to it. */
    private static final class Add {
        private final String key;
        private final long delta;
        private boolean acknowledged;

        Add(int number) {
            key = "add-" + number;
            delta = 1L << (DIGIT_BITS * number);
        }

        long countIn(long total) {
            return (total / delta) % (1 << DIGIT_BITS);
        }
    }

    EtcdSimulation(long seed) {
        random = new Random(seed);
        etcd = new FaultyEtcd(model, time, random, 0);
        retention = any(RETENTIONS);
        hasKills = random.nextInt(3) == 0;
    }

    void run() throws IOException {
        NODES.forEach(this::start);
        while (adds.size() < KEYS) {
            step();
            time.pass(random.nextInt(any(List.of(10, 300, 3000))));
        }
        time.pass(retention);
        recover();
        checkRecovery();
        checkCounts();
        assertThat(model.shortestKeyLife()).as("the shortest life of a key")
                .isGreaterThanOrEqualTo(ANSWER_TIME + retention);
        assertThat(model.mostKeysOnALease()).as("the most keys on a lease").isLessThanOrEqualTo(200);
    }

    private void step() {
        switch (random.nextInt(11)) {
            case 0, 1 -> etcd.start(any(List.of(FaultyEtcd.Fault.values())), random.nextInt(8000));
            case 2 -> time.pass(random.nextInt(retention / 2, retention + Math.min(2 * retention, 90_000)));
            case 3 -> kill();
            case 4 -> addPlain();
            case 5 -> fillLeases();
            case 6 -> holdUp();
            default -> addAndRepeat();
        }
    }

    /** Holds attempts in a daemon's queue, in its sockets or on its way to etcd, while other attempts count. */
    private void holdUp() {
        SimulatedDaemon daemon = daemons.get(any(NODES));
        int duration = random.nextInt(any(List.of(40_000, retention + 300_000)));
        boolean isLink = random.nextInt(3) == 0;
        addAndRepeat();
        time.pass(random.nextInt(any(List.of(5, 5_000))));
        if (isLink) {
            etcd.start(FaultyEtcd.Fault.PAUSED, duration);
        } else {
            daemon.pause();
        }
        addAndRepeat();
        time.pass(duration);
        if (!isLink) {
            daemon.resume(random.nextBoolean());
        }
    }

    private void addAndRepeat() {
        Add add = new Add(adds.size());
        adds.add(add);
        send(add);
        time.after(random.nextInt(ANSWER_TIME), () -> send(add));
        time.after(random.nextInt(retention - ANSWER_TIME), () -> send(add));
    }

    private void send(Add add) {
        daemons.get(any(NODES)).addOnce(add.key, add.delta, onSuccess(() -> add.acknowledged = true));
    }

    /** Enough adds for a node to use several slots. */
    private void addPlain() {
        String node = any(NODES);
        for (int i = random.nextInt(100); i >= 0; i--) {
            plainSent++;
            time.after(random.nextInt(200), () -> daemons.get(node).add(1, onSuccess(() -> plainAcknowledged++)));
        }
    }

    private void fillLeases() {
        SimulatedDaemon daemon = daemons.get(any(NODES));
        for (int i = random.nextInt(any(List.of(5, 20, 300))); i >= 0; i--) {
            daemon.addOnce("zero-" + random.nextLong(), 0, succeeded -> { });
        }
    }

    private void kill() {
        if (hasKills) {
            String node = any(NODES);
            daemons.get(node).kill();
            start(node);
        }
    }

    private void start(String node) {
        daemons.put(node, new SimulatedDaemon(node, NODES, Duration.ofMillis(retention), etcd, time, random));
    }

    private void recover() {
        time.pass(30_000);
        if (hasKills) {
            daemons.values().forEach(SimulatedDaemon::kill);
            NODES.forEach(this::start);
        }
        time.pass(10_000);
    }

    private void checkRecovery() throws IOException {
        long calls = etcd.calls();
        long keyedTotal = storedTotal(KeyedAdds.SUFFIX);
        long plainTotal = storedTotal("");
        List<String> acknowledged = new ArrayList<>();
        daemons.forEach((node, daemon) -> {
            daemon.addOnce("last-" + node, 0, onSuccess(() -> acknowledged.add(node + " keyed")));
            daemon.add(1, onSuccess(() -> acknowledged.add(node + " plain")));
        });
        plainSent += NODES.size();
        plainAcknowledged += NODES.size();
        time.pass(2 * ANSWER_TIME);
        assertThat(acknowledged).as("the adds that succeed after the faults")
                .containsExactlyInAnyOrder("n0 keyed", "n0 plain", "n1 keyed", "n1 plain");
        assertThat(etcd.calls() - calls).as("the calls for these adds").isLessThan(60);
        assertThat(keyedTotal + plainTotal).as("what idle nodes had stored")
                .isEqualTo(storedTotal(KeyedAdds.SUFFIX) + storedTotal("") - NODES.size());
    }

    private void checkCounts() throws IOException {
        long total = storedTotal(KeyedAdds.SUFFIX);
        for (Add add : adds) {
            assertThat(add.countIn(total)).as("how often %s has counted", add.key)
                    .isBetween(add.acknowledged ? 1L : 0L, 1L);
        }
        assertThat(storedTotal("")).as("the adds without keys").isBetween(plainAcknowledged, plainSent);
    }

    private long storedTotal(String suffix) throws IOException {
        long sum = 0;
        for (String node : NODES) {
            sum += model.total(SimulatedDaemon.slot(node + suffix));
        }
        return sum;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
