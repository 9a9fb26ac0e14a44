package gcounter.daemon.store;

import static gcounter.daemon.store.SimulatedDaemon.Caller.onSuccess;
import static gcounter.daemon.store.SimulatedDaemon.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.keyed.KeyedAdds;
import gcounter.daemon.store.SimulatedMembers.Cluster;
import gcounter.daemon.store.SimulatedMembers.Server;
import gcounter.node.intake.Event;
import gcounter.services.etcd.EtcdClient;
import gcounter.services.etcd.EtcdOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * One random schedule of three daemons with their real clients, on three members of etcd. Times are milliseconds.
 *
 * <p>An operator restores etcd as the manual says, also twice from one snapshot. While the real members stall, a wiped
 * member, an old copy or a clone answers at a listed address. Processes are killed, or paused and replaced, so several
 * processes of one node overlap, also during a restore. Gossip may be late by a whole generation. Members may lose the
 * renewals of leases, and the first one may be listed under two names.
 *
 * <p>Each add has a digit of the counter to itself, in base 4. A set of adds is the sum of their deltas. The checks:
 * <ul>
 * <li>{@code doubled}: a read or the store includes an add twice.
 * <li>{@code lost}: a fresh read or the store lacks an acknowledged add. "What a restore loses" in the daemon's
 *     {@code doc/operating.md} has the exceptions.
 * <li>{@code hidden}: a node counts what the store lacks, so that new adds would not show.
 * <li>{@code fenced}: a process ends although it never had a rival.
 * <li>{@code stuck}: a node takes no add in the end, or while most members are healthy.
 * </ul>
 */
final class RestoreSimulation {
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final String ID_KEY = PREFIX + "store-id";
    private static final int RETENTION = 60_000;
    /** Longer than the pause for keys. */
    private static final int KEY_PAUSE = 220_000;
    /** Enough for a start or a move, for a lapse, and for a look-up of each process. */
    private static final int SETTLE = 15_000;
    private static final int ANSWER_TIME = 5_000;
    /** Longer than a term. */
    private static final int LAPSE = 35_000;
    /** Enough for a starting process to claim its slots, but not to get ready after a restore. */
    private static final int CLAIM_TIME = 2_000;
    private static final int STEPS = 14;
    private static final int MOST_ADDS = 30;

    private final Timeline time = new Timeline();
    private final Random random;
    private final Map<String, List<Server>> hosts = new LinkedHashMap<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    /** The adds that each node was asked for. */
    private final Map<String, Long> asked = new HashMap<>();
    private Cluster real = new Cluster(1, new EtcdModel(time));
    private EtcdModel snapshot;
    private long requested;
    private long acknowledged;
    /** The adds that a restore was allowed to lose. */
    private long forfeited;

    /** A process of a node, with its client of etcd. */
    private final class Process {
        private final String node;
        private final EtcdClient client;
        private final SimulatedDaemon daemon;
        private boolean hadRival;

        Process(String node) {
            List<URI> names = hosts.keySet().stream().map(host -> URI.create("http://" + host + ":2379/")).toList();
            EtcdOptions options = new EtcdOptions(names, PREFIX, Duration.ofSeconds(1));
            this.node = node;
            client = new EtcdClient(options, new StoreChoice(options, (kind, sentence) -> { }),
                    executor -> new SimulatedMembers(time, random, executor, hosts),
                    time::nanos, () -> time.after(0, this::wake), (kind, sentence) -> { });
            daemon = new SimulatedDaemon(node, NODES, Duration.ofMillis(RETENTION), client, client::store, time,
                    random);
            daemon.gossipTo(RestoreSimulation.this::gossip);
        }

        private void wake() {
            daemon.whenRunning(() -> {
                if (daemon.isRunning()) {
                    client.drain();
                    daemon.followStore();
                }
            });
        }

        /** Whether it has all totals of its node in this store. */
        boolean isReadyIn(Cluster cluster) {
            boolean hasId = client.store().id().toStringUtf8().equals(cluster.data().get(ID_KEY));
            return daemon.flusher().isReady() && client.store().cluster() == cluster.id() && hasId;
        }
    }

    private RestoreSimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong()); // neighbouring seeds begin with similar draws
        int roundTrip = any(List.of(1, 1, 20));
        for (int i = 0; i < 3; i++) {
            servers.add(new Server("192.0.2." + i, real, roundTrip));
            hosts.put("etcd" + i, List.of(servers.get(i)));
        }
        if (random.nextBoolean()) {
            hosts.put("local", List.of(servers.getFirst()));
        }
        real.data().put(ID_KEY, "first");
    }

    /** Returns the first violation with one of these seeds, or null. */
    static String firstViolation(long firstSeed, int count) throws IOException {
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try {
                new RestoreSimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                return "-Detcd.seed=" + seed + " -Detcd.schedules=1: " + e.toString().replaceAll("\\s+", " ");
            }
        }
        return null;
    }

    private void run() throws IOException {
        NODES.forEach(this::start);
        time.pass(SETTLE);
        snapshot = real.data().snapshot();
        for (int i = 0; i < STEPS; i++) {
            step();
            load(random.nextInt(any(List.of(10, 300, 3000))));
        }
        settle();
        checkTheStore();
        time.pass(KEY_PAUSE);
        checkThatAddsWork();
    }

    private void step() throws IOException {
        switch (random.nextInt(16)) {
            case 0, 1 -> snapshot = real.data().snapshot();
            case 2, 3 -> restore();
            case 4 -> stallBesideAnImpostor();
            case 5, 6 -> disturbAProcess();
            case 7 -> settle();
            case 8 -> time.pass(KEY_PAUSE);
            case 9 -> loseRenewals();
            case 10 -> pauseWhileLapsed();
            case 11 -> restoreBeforeAProcessIsReady();
            default -> load(random.nextInt(2000));
        }
    }

    /** Sends a few adds and fresh reads in this time. */
    private void load(int millis) {
        if (random.nextBoolean()) {
            time.after(random.nextInt(millis + 1), this::add);
        }
        for (int i = 0; i < 3; i++) {
            time.after(random.nextInt(millis + 1), this::read);
        }
        time.pass(millis);
    }

    private void add() {
        if (random.nextBoolean()) {
            long delta = newDelta();
            ask(delta).add(delta, onSuccess(() -> acknowledged |= delta));
        } else {
            addWithKey();
        }
    }

    private void addWithKey() {
        long delta = newDelta();
        Runnable attempt = () -> ask(delta).addOnce("add-" + delta, delta, onSuccess(() -> acknowledged |= delta));
        attempt.run();
        int span = any(List.of(10_000, RETENTION - ANSWER_TIME));
        for (int i = random.nextInt(any(List.of(3, 100))); i > 0; i--) {
            time.after(random.nextInt(span), attempt);
        }
    }

    /** Returns a delta that no add has had; 0 when they have run out. */
    private long newDelta() {
        int adds = Long.bitCount(requested);
        long delta = adds < MOST_ADDS ? 1L << 2 * adds : 0;
        requested |= delta;
        return delta;
    }

    private SimulatedDaemon ask(long delta) {
        Process process = anyProcess();
        asked.merge(process.node, delta, (before, more) -> before | more);
        return process.daemon;
    }

    private void read() {
        long floor = acknowledged;
        anyProcess().daemon.freshRead(value -> check("a fresh read", value, floor));
    }

    private void check(String what, long value, long floor) {
        assertThat(value & ~requested).as("doubled: %s has %d of %d", what, value, requested).isZero();
        assertThat(floor & ~forfeited & ~value).as("lost: what %s lacks", what).isZero();
    }

    private void gossip(String dest, Event.PeerTotals totals) {
        time.after(random.nextInt(random.nextInt(10) == 0 ? 30_000 : 5),
                () -> running(dest).forEach(process -> process.daemon.receive(totals)));
    }

    /** Kills or pauses a process, or starts a rival beside it. */
    private void disturbAProcess() {
        Process process = anyProcess();
        int choice = random.nextInt(4);
        if (choice == 0) {
            process.daemon.kill();
        } else if (choice != 1 && !process.daemon.isPaused()) {
            process.daemon.pause();
        }
        if (choice != 2) {
            start(process.node);
        }
    }

    private Process start(String node) {
        processes.add(new Process(node));
        List<Process> rivals = running(node);
        rivals.forEach(process -> process.hadRival |= rivals.size() > 1);
        return processes.getLast();
    }

    private Process restartAProcess() {
        Process process = anyProcess();
        process.daemon.kill();
        return start(process.node);
    }

    /** The first members still commit, but only the others renew leases. */
    private void loseRenewals() {
        settle();
        time.pass(KEY_PAUSE);
        servers.subList(0, random.nextInt(1, 3)).forEach(server -> server.losesRenewals = true);
        time.pass(LAPSE);
        checkThatAddsWork();
        servers.forEach(server -> server.losesRenewals = false);
    }

    /** An attempt waits in the second pause of a process, until the key of its repeat at another node has expired. */
    private void pauseWhileLapsed() {
        settle();
        Process paused = anyProcess();
        paused.daemon.pause();
        time.pass(LAPSE);
        paused.daemon.resume(random.nextBoolean());
        time.pass(random.nextInt(7_000));
        paused.daemon.pause();
        long delta = newDelta();
        for (String node : NODES) {
            asked.merge(node, delta, (before, more) -> before | more);
            running(node).getFirst().daemon.addOnce("add-" + delta, delta, onSuccess(() -> acknowledged |= delta));
        }
        time.pass(KEY_PAUSE + RETENTION);
        settle();
    }

    /** A process that starts during the pause for keys has its totals for some seconds before it is ready. */
    private void restoreBeforeAProcessIsReady() throws IOException {
        restore();
        for (int i = 0; i < 4; i++) {
            load(300);
        }
        Process starting = restartAProcess();
        time.pass(CLAIM_TIME);
        restore(starting::equals);
    }

    /** Resumes all processes, lets each node find out which of them goes on, and restarts a node that has none. */
    private void settle() {
        for (Process process : processes) {
            if (process.daemon.isPaused()) {
                process.daemon.resume(random.nextBoolean());
            }
        }
        time.pass(SETTLE);
        NODES.stream().filter(node -> running(node).isEmpty()).toList().forEach(this::start);
        time.pass(SETTLE);
        for (Process process : processes) {
            String failure = process.daemon.flusher().failure();
            assertThat(failure == null || process.hadRival).as("fenced: %s", failure).isTrue();
        }
    }

    private void restore() throws IOException {
        if (random.nextInt(3) == 0) { // a drill, whose snapshot still has the leases in use
            addWithKey();
            time.pass(random.nextInt(1000));
            snapshot = real.data().snapshot();
            addWithKey();
            time.pass(random.nextInt(1000));
        }
        restore(_ -> false);
    }

    /** @param hasClaimed whether a process has claimed its slots, although it may not be ready */
    private void restore(Predicate<Process> hasClaimed) throws IOException {
        Map<String, Process> keepers = new HashMap<>();
        processes.stream().filter(process -> process.daemon.isRunning())
                .filter(hasClaimed.or(process -> process.isReadyIn(real)))
                .forEach(process -> keepers.put(process.node, process));
        servers.forEach(server -> server.isDead = true);
        load(random.nextInt(2000, any(List.of(4000, 40_000))));
        if (random.nextInt(3) == 0) {
            disturbAProcess();
        }
        List<String> exposed = NODES.stream().filter(node -> !isKeptBy(keepers.get(node), node)).toList();
        exposed.forEach(this::forfeit);

        String id = snapshot.get(ID_KEY);
        real = new Cluster(real.id() + 1, snapshot.restored());
        servers.forEach(server -> server.restart(real));
        loadWhileExposed(exposed, random.nextInt(any(List.of(10, 10_000))));
        real.data().put(ID_KEY, id.replaceFirst("\\..*", "") + "." + real.id());
        loadWhileExposed(exposed, random.nextInt(5_000, 10_000));

        settle();
        exposed.forEach(this::forfeit);
        checkTheStore();
    }

    /** Whether this process, which had its totals before the restore, is still its node's only one, and runs. */
    private boolean isKeptBy(Process keeper, String node) {
        return keeper != null && running(node).equals(List.of(keeper)) && !keeper.daemon.isPaused();
    }

    private void loadWhileExposed(List<String> exposed, int millis) {
        load(millis);
        exposed.forEach(this::forfeit);
    }

    private void forfeit(String node) {
        forfeited |= asked.getOrDefault(node, 0L);
    }

    /** The first listed member holds something else, and a daemon may start while only that one answers. */
    private void stallBesideAnImpostor() {
        settle();
        Cluster impostor = switch (random.nextInt(3)) {
            case 0 -> new Cluster(real.id(), new EtcdModel(time));
            case 1 -> new Cluster(-real.id(), snapshot.restored());
            default -> cloneThatFallsBehind();
        };
        servers.get(0).restart(impostor);
        load(random.nextInt(3000));
        List<Server> others = servers.subList(1, 3);
        others.forEach(server -> server.isPaused = true);
        if (random.nextBoolean()) {
            restartAProcess();
        }
        for (int i = 0; i < 4; i++) {
            load(random.nextInt(8000));
        }
        others.forEach(server -> server.isPaused = false);
        load(SETTLE);
        assertThat(NODES).as("stuck: the nodes beside an impostor")
                .allMatch(node -> running(node).getFirst().isReadyIn(real));
        servers.get(0).restart(real);
        servers.get(0).id++; // the operator has replaced it
    }

    private Cluster cloneThatFallsBehind() {
        Cluster clone = new Cluster(real.id(), real.data().snapshot());
        for (int i = 0; i < 100; i++) {
            real.data().put("other", "");
        }
        time.pass(SETTLE);
        return clone;
    }

    /** Call this when all processes have settled. */
    private void checkTheStore() throws IOException {
        time.pass(RETENTION); // until no repeat arrives any more
        long stored = 0;
        for (String node : NODES) {
            stored += real.data().total(SimulatedDaemon.slot(node));
            stored += real.data().total(SimulatedDaemon.slot(node + KeyedAdds.SUFFIX));
        }
        check("the store", stored, acknowledged);
        for (String node : NODES) {
            assertThat(running(node)).as("hidden: the value of %s", node)
                    .extracting(process -> process.daemon.flusher().value()).containsExactly(stored);
        }
    }

    private void checkThatAddsWork() {
        List<String> answered = new ArrayList<>();
        for (String node : NODES) {
            SimulatedDaemon daemon = running(node).get(0).daemon;
            daemon.add(0, onSuccess(() -> answered.add(node)));
            daemon.addOnce(node + "-at-" + time.now(), 0, onSuccess(() -> answered.add(node)));
        }
        time.pass(ANSWER_TIME);
        assertThat(answered).as("stuck: the adds that succeed").hasSize(2 * NODES.size());
    }

    private List<Process> running(String node) {
        return processes.stream().filter(process -> process.node.equals(node) && process.daemon.isRunning()).toList();
    }

    /** Returns one that runs or is paused, if there is any. */
    private Process anyProcess() {
        List<Process> running = processes.stream().filter(process -> process.daemon.isRunning()).toList();
        return any(running.isEmpty() ? processes : running);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
