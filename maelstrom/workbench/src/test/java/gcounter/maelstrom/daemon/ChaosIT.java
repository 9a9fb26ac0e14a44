package gcounter.maelstrom.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.daemon.DaemonProcess;
import gcounter.daemon.Wire;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdMembers;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Three daemons with TLS and three members of etcd under load, which are killed, paused and cut off in turn. Each add
 * has a key and is sent again when it is in doubt, so the sum has to be exact. For longer than the few seconds that a
 * thorough build allows, add {@code -Dchaos.seconds=300}, and {@code -Dchaos.seed} for other choices.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Thorough
class ChaosIT {
    private static final int NODES = 3;
    private static final int SECONDS = Integer.getInteger("chaos.seconds", 10);
    private static final long BEYOND_A_TERM_MILLIS = 35_000;
    private static final long SEED = Long.getLong("chaos.seed", 1);

    @TempDir
    private Path directory;

    private final Map<String, HostAndPort> nodes = new LinkedHashMap<>();
    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final List<Wire> toEtcd = new ArrayList<>();
    private final List<Wire> toPeers = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Random random = new Random(SEED);

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void nothingIsLostOrCountedTwiceWhateverHappens() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("tls"));
        for (int i = 0; i < NODES; i++) {
            nodes.put("n" + i, Fixtures.freeAddress());
            toPeers.add(new Wire(nodes.get("n" + i)));
        }
        try (EtcdMembers members = new EtcdMembers(NODES, directory)) {
            members.found("gcounter/");
            for (int i = 0; i < NODES; i++) {
                DaemonProcess daemon = new DaemonProcess("n" + i, directory, arguments(authority, i, members));
                daemons.add(daemon);
                daemon.start();
            }
            for (int i = 0; i < NODES; i++) {
                daemons.get(i).awaitListening(nodes.get("n" + i));
            }
            harmUnderLoad(authority.issue("client"), members);
            for (DaemonProcess daemon : daemons) {
                assertThat(daemon.stop()).as("an orderly end").isZero();
            }
        } finally {
            for (DaemonProcess daemon : daemons) {
                if (daemon.isAlive()) {
                    daemon.kill();
                }
            }
            for (Wire wire : toEtcd) {
                wire.close();
            }
            for (Wire wire : toPeers) {
                wire.close();
            }
        }
    }

    private void harmUnderLoad(Credentials client, EtcdMembers members) throws Exception {
        try (BackgroundLoad load = new BackgroundLoad(nodes, client, SECONDS + 3, directory,
                BackgroundLoad.REPEATING)) {
            load.awaitBegin();
            long end = System.nanoTime() + SECONDS * 1_000_000_000L;
            for (int i = 0; System.nanoTime() < end; i++) {
                harm(i, members, end - System.nanoTime());
                Thread.sleep(500);
            }
            assertThat(load.isExact()).as(() -> summary(load)).isTrue();
            assertThat(load.results().path("stats").path("ok-count").asLong()).as(() -> summary(load)).isPositive();
            System.out.println(summary(load));
        }
    }

    private List<String> arguments(TestAuthority authority, int node, EtcdMembers members)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(DaemonProcess.flags(authority.issue("n" + node)));
        arguments.addAll(List.of("--listen", nodes.get("n" + node).toString()));
        for (int peer = 0; peer < NODES; peer++) {
            arguments.addAll(List.of("--peer", "n" + peer + "=" + toPeers.get(peer).address()));
        }
        // One wire for all that this daemon has to say to etcd; behind it the members, one of them first.
        URI first = members.uris().get(node);
        Wire wire = new Wire(HostAndPort.fromParts(first.getHost(), first.getPort()));
        toEtcd.add(wire);
        arguments.addAll(List.of("--store", members.flag().replace(first.getHost() + ":" + first.getPort(),
                wire.address().toString())));
        return arguments;
    }

    /** Each kind in turn. The last kinds need more than the usual seconds if a daemon starts slowly. */
    private void harm(int round, EtcdMembers members, long nanosLeft) throws Exception {
        int victim = random.nextInt(NODES);
        switch (round % 7) {
            case 0 -> {
                note("daemon killed", victim);
                daemons.get(victim).kill();
                daemons.get(victim).start();
                daemons.get(victim).awaitListening(nodes.get("n" + victim));
            }
            case 1 -> {
                int leader = members.leader();
                note("etcd leader killed", leader);
                members.kill(leader);
                Thread.sleep(700);
                members.restart(leader);
            }
            case 2 -> {
                long millis = outage(nanosLeft);
                note("daemon paused for " + millis + " ms", victim);
                daemons.get(victim).pause(millis);
            }
            case 3 -> {
                note("cut off from etcd", victim);
                cut(toEtcd.get(victim));
            }
            case 4 -> {
                note("cut off from its peers", victim);
                cut(toPeers.get(victim));
            }
            case 5 -> {
                note("two members of etcd killed, all but", victim);
                members.kill((victim + 1) % NODES);
                members.kill((victim + 2) % NODES);
                Thread.sleep(500);
                members.restart((victim + 1) % NODES);
                members.restart((victim + 2) % NODES);
            }
            default -> {
                note("etcd member killed", victim);
                members.kill(victim);
                Thread.sleep(300);
                members.restart(victim);
            }
        }
    }

    /** If the test has time for it, a daemon's term lapses. */
    private static long outage(long nanosLeft) {
        return nanosLeft > TimeUnit.MINUTES.toNanos(1) ? BEYOND_A_TERM_MILLIS : 800;
    }

    private static void cut(Wire wire) throws IOException, InterruptedException {
        wire.cut();
        Thread.sleep(800);
        wire.heal();
    }

    private void note(String what, int who) {
        events.add(what + ": " + who);
    }

    private String summary(BackgroundLoad load) {
        return "-Dchaos.seed=" + SEED + ": " + String.join(", ", events) + "\n" + load;
    }
}
