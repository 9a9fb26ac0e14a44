package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import gcounter.services.etcd.SimulatedMembers.Server;
import gcounter.services.tls.Credentials;
import gcounter.testkit.TestSize;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.TxnRequest;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real client on a simulated network, with a call every 100 ms. Times are milliseconds. */
class MembersTest {
    private static final int INTERVAL = 100;
    private static final int RECOVERY = 5000;
    private static final long OTHER_CLUSTER = 0xF0;

    private final Timeline time = new Timeline();
    private final List<Server> servers = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private EtcdClient client;

    enum Layout {
        ONE_ADDRESS, THREE_ADDRESSES, ONE_NAME, PROXY;

        String host(int member) {
            return this == ONE_NAME ? "etcd" : "etcd" + member;
        }
    }

    enum Security { PLAIN, TLS, LOGIN }

    enum Fault { HANGS, DIES, IS_CUT_OFF, SLOWS_DOWN, IS_REPLACED }

    private record Answer(long calledAt, long took, long clusterId) {}

    /** @param atTheStart whether the fault is there before the client */
    private record Schedule(Layout layout, Security security, Fault fault, int roundTrip, boolean atTheStart,
            long seed) {
        boolean hasOneAddress() {
            return layout == Layout.ONE_ADDRESS || layout == Layout.PROXY;
        }
    }

    static Stream<Schedule> schedules() {
        List<Long> seeds = LongStream.range(0, TestSize.of(1, 10)).boxed().toList();
        return Lists.<Object>cartesianProduct(List.of(Layout.values()), List.of(Security.values()),
                List.of(Fault.values()), List.of(1, 200), List.of(false, true), seeds).stream()
                .map(choice -> new Schedule((Layout) choice.get(0), (Security) choice.get(1), (Fault) choice.get(2),
                        (Integer) choice.get(3), (Boolean) choice.get(4), (Long) choice.get(5)));
    }

    private void connect(Layout layout, Security security, int count, int roundTrip, Random random) {
        Map<String, List<Server>> hosts = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            Server server = new Server(i, roundTrip);
            server.handshakeTrips = security == Security.PLAIN ? 2 : 4;
            server.needsLogin = security == Security.LOGIN;
            server.isProxied = layout == Layout.PROXY;
            servers.add(server);
            hosts.computeIfAbsent(layout.host(i), unseen -> new ArrayList<>()).add(server);
        }
        connect(hosts, security, random);
    }

    /** Connects to members that have two addresses each: IPv4 at an even index, and IPv6 at the next. */
    private void connectOverIpv4AndIpv6(Layout layout, int count) {
        Map<String, List<Server>> hosts = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            Server server = new Server(i, 1);
            List<Server> both = List.of(server, server.overIpv6());
            servers.addAll(both);
            hosts.computeIfAbsent(layout.host(i), unseen -> new ArrayList<>()).addAll(both);
        }
        connect(hosts, Security.PLAIN, new Random(1));
    }

    private void connect(Map<String, List<Server>> hosts, Security security, Random random) {
        List<URI> names = hosts.keySet().stream().map(host -> URI.create("http://" + host + ":2379/")).toList();
        boolean logsIn = security == Security.LOGIN;
        EtcdOptions options = new EtcdOptions(names, "p/", Duration.ofSeconds(1), false, EtcdOptions.DEFAULT_RETENTION,
                Credentials.NONE, logsIn ? "u" : null, logsIn ? () -> "secret" : null);
        client = new EtcdClient(options, executor -> new SimulatedMembers(time, random, executor, hosts), time::nanos,
                () -> time.after(0, () -> client.drain()), (kind, sentence) -> log.add(sentence));
    }

    private void connect(int count) {
        connect(Layout.THREE_ADDRESSES, Security.PLAIN, count, 1, new Random(1));
    }

    /** Makes calls for a while, and returns the answers to them that have come by the end. */
    private List<Answer> load(long millis) {
        long start = time.now();
        while (time.now() < start + millis) {
            long calledAt = time.now();
            client.call(KVGrpc.getTxnMethod(), TxnRequest.getDefaultInstance(), result -> {
                if (result.answer() != null) {
                    answers.add(new Answer(calledAt, time.now() - calledAt, result.clusterId()));
                }
            });
            time.pass(INTERVAL);
        }
        return answers.stream().filter(answer -> answer.calledAt >= start).toList();
    }

    private static void start(Fault fault, Server server) {
        switch (fault) {
            case HANGS -> server.isPaused = true;
            case DIES -> server.isDead = true;
            case IS_CUT_OFF -> server.isCutOff = true;
            case SLOWS_DOWN -> server.roundTrip = 800; // within the deadline, so no call fails
            case IS_REPLACED -> restart(server, OTHER_CLUSTER);
        }
    }

    private static void restart(Server server, long clusterId) {
        server.isDead = false;
        server.life++;
        server.clusterId = clusterId;
    }

    private static void heal(Server server, int roundTrip) {
        if (server.isDead) {
            restart(server, server.clusterId);
        }
        server.isPaused = false;
        server.isCutOff = false;
        server.roundTrip = roundTrip;
    }

    /** The fault hits the first member. It lasts if there are others, and otherwise ends after some time. */
    @ParameterizedTest
    @MethodSource("schedules")
    void theRateIsBackWithinFiveSeconds(Schedule schedule) {
        Random random = new Random(schedule.toString().hashCode());
        connect(schedule.layout, schedule.security, schedule.hasOneAddress() ? 1 : 3, schedule.roundTrip, random);
        if (!schedule.atTheStart) {
            load(random.nextInt(5000, 8000));
        }
        start(schedule.fault, servers.get(0));
        if (schedule.hasOneAddress()) {
            load(random.nextInt(1000, 20_000));
            heal(servers.get(0), schedule.roundTrip);
        }
        load(RECOVERY);

        long back = time.now();
        load(6000);

        assertThat(answers).as("%s: %s", schedule, new LinkedHashSet<>(log))
                .filteredOn(answer -> answer.calledAt >= back && answer.calledAt < back + 5000)
                .hasSize(5000 / INTERVAL).allMatch(answer -> answer.took <= 1.2 * schedule.roundTrip + 10);
        if (!schedule.hasOneAddress()) {
            assertThat(answers).as("%s", schedule).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
        }
    }

    @Test
    void aHealthyEtcdGetsNoProbesAndItsFirstMemberAllCalls() {
        connect(3);
        servers.get(0).roundTrip = 40; // the others answer first
        load(1000);
        servers.forEach(server -> server.transactions = 0);
        int probes = servers.stream().mapToInt(server -> server.probes).sum();

        load(60_000);

        assertThat(servers).extracting(server -> server.transactions).containsExactly(600, 0, 0);
        assertThat(servers.stream().mapToInt(server -> server.probes).sum()).isEqualTo(probes);
        assertThat(log).isEmpty();
    }

    @Test
    void aForeignMemberNeverStandsInForOneThatHangs() {
        connect(2);
        servers.get(1).clusterId = OTHER_CLUSTER;
        assertThat(load(2000)).isNotEmpty();

        servers.get(0).isPaused = true;
        assertThat(load(30_000)).isEmpty();
        servers.get(0).isPaused = false;
        load(RECOVERY);

        assertThat(load(1000)).hasSize(10);
        assertThat(servers.get(1).transactions).isZero();
        assertThat(log).anyMatch(line -> line.contains("etcd1:2379 (192.0.2.1) is refused")
                && line.contains("the cluster f0, and this node uses c1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void goesOnWhenAMajorityIsRestoredWithANewId(int restored) {
        connect(3);
        load(2000);
        servers.forEach(server -> server.isDead = true);
        load(3000);

        restart(servers.get(2), OTHER_CLUSTER);
        assertThat(load(10_000)).as("one of three").isEmpty();
        servers.subList(3 - restored, 2).forEach(server -> restart(server, OTHER_CLUSTER));
        load(RECOVERY);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == OTHER_CLUSTER);
        assertThat(client.clusterId()).isEqualTo(OTHER_CLUSTER);
        assertThat(log).filteredOn(line -> line.contains("as after a restore")).hasSize(1);
    }

    @Test
    void anAddressThatNeverAnswersDoesNotHoldUpARestore() {
        connect(Layout.ONE_NAME, Security.PLAIN, 2, 1, new Random(1));
        servers.get(0).isDead = true; // as ::1 of localhost
        load(2000);

        restart(servers.get(1), OTHER_CLUSTER);
        load(RECOVERY);

        assertThat(load(1000)).hasSize(10);
    }

    @Test
    void aMajorityOverridesAForeignMemberThatWasUpFirst() {
        connect(3);
        servers.get(2).clusterId = OTHER_CLUSTER;
        servers.subList(0, 2).forEach(server -> server.isDead = true);
        load(10_000);
        assertThat(log).anyMatch(line -> line.startsWith("Only 1 of 3 members"));

        servers.subList(0, 2).forEach(server -> restart(server, SimulatedMembers.CLUSTER));
        load(2000);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
    }

    @Test
    void aForeignMemberDoesNotWinBecauseOursRefuseThePassword() {
        connect(Layout.THREE_ADDRESSES, Security.LOGIN, 3, 1, new Random(1));
        servers.get(0).clusterId = OTHER_CLUSTER;
        servers.subList(1, 3).forEach(server -> server.rejectsThePassword = true);

        assertThat(load(5000)).isEmpty();
        assertThat(log).anyMatch(line -> line.contains("no login: wrong password"));
        servers.forEach(server -> server.rejectsThePassword = false);
        load(2000);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
    }

    @Test
    void aNameThatShrinksToTheForeignMemberIsNoRestore() {
        connect(Layout.ONE_NAME, Security.PLAIN, 3, 1, new Random(1));
        servers.get(2).clusterId = OTHER_CLUSTER;
        load(2000);

        servers.subList(0, 2).forEach(server -> {
            server.isPaused = true;
            server.isUnlisted = true;
        });
        assertThat(load(10_000)).isEmpty();
        servers.forEach(server -> {
            server.isPaused = false;
            server.isUnlisted = false;
        });
        load(RECOVERY);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
    }

    @Test
    void aMemberWithTwoAddressesHasOneVote() {
        connect(4);
        servers.subList(0, 2).forEach(server -> {
            server.clusterId = OTHER_CLUSTER;
            server.memberId = 9;
        });

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
    }

    @ParameterizedTest
    @CsvSource({"ONE_ADDRESS, 1", "THREE_ADDRESSES, 3", "ONE_NAME, 3"})
    void goesOnAfterARestoreOfMembersWithTwoAddresses(Layout layout, int count) {
        connectOverIpv4AndIpv6(layout, count);
        load(2000);
        servers.forEach(server -> server.isDead = true);
        load(3000);

        servers.forEach(server -> restart(server, OTHER_CLUSTER));
        load(RECOVERY);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == OTHER_CLUSTER);
    }

    @ParameterizedTest
    @CsvSource({"THREE_ADDRESSES, false", "THREE_ADDRESSES, true", "ONE_NAME, false", "ONE_NAME, true"})
    void aMajorityOverridesAForeignMemberWhetherOrNotIpv6Listens(Layout layout, boolean listens) {
        connectOverIpv4AndIpv6(layout, 3);
        servers.subList(4, 6).forEach(server -> server.clusterId = OTHER_CLUSTER);
        servers.subList(0, 4).forEach(server -> server.isDead = true);
        servers.get(5).isDead = !listens;
        load(10_000);
        assertThat(log).anyMatch(line -> line.startsWith("Only 1 of 3 members"));

        for (int i = 0; i < 4; i += listens ? 1 : 2) {
            restart(servers.get(i), SimulatedMembers.CLUSTER);
        }
        load(2000);

        assertThat(load(1000)).hasSize(10).allMatch(answer -> answer.clusterId == SimulatedMembers.CLUSTER);
    }

    @Test
    void aCallThatARestoredClusterHasAnsweredIsNotRepeated() {
        connect(3);
        load(2000);
        servers.forEach(server -> {
            restart(server, OTHER_CLUSTER);
            server.transactions = 0;
        });

        load(INTERVAL);

        assertThat(servers).extracting(server -> server.transactions).containsExactly(1, 0, 0);
    }

    @Test
    void aSingleSlowMemberKeepsItsConnection() {
        connect(Layout.ONE_ADDRESS, Security.TLS, 1, 1, new Random(1));
        load(2000);

        servers.get(0).roundTrip = 1500;
        load(RECOVERY);

        assertThat(load(10_000)).hasSizeGreaterThanOrEqualTo(80);
    }

    @Test
    void oneOfTwoMembersThatHangsDoesNotHoldUpTheLogin() {
        connect(Layout.THREE_ADDRESSES, Security.LOGIN, 2, 1, new Random(1));
        servers.get(0).isPaused = true;

        assertThat(load(3000)).hasSize(30);
    }
}
