package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import gcounter.daemon.store.SimulatedMembers.Cluster;
import gcounter.daemon.store.SimulatedMembers.Server;
import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.EtcdCall;
import gcounter.services.etcd.EtcdClient;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.tls.Credentials;
import gcounter.testkit.TestSize;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.net.InetAddress;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The real client on a simulated network, with a call every 100 ms, and the renewal of a lease each second. Times are
 * milliseconds. Members of etcd hang, die or are replaced.
 *
 * <p>The schedules combine each layout of addresses, kind of security and fault, on a near and on a distant link. The
 * fault starts before the client or later. Calls have to succeed again within 5 s, at the speed of a healthy member.
 * Other tests cover the rules under "Which store is ours" in the daemon's {@code doc/cluster.md}.
 */
class MembersTest {
    private static final int INTERVAL = 100;
    private static final int RECOVERY = 5000;
    /** Longer than any timer of the client. */
    private static final int SILENCE = 10_000;
    private static final long OUR_CLUSTER = 0xC1;
    private static final long OTHER_CLUSTER = 0xF0;
    private static final String ID_KEY = "p/store-id";
    private static final String ID = "upgraded-b";
    private static final String FOREIGN_ID = "a";
    private static final String SLOT = "p/seq-kv/n0";
    private static final TxnRequest COMMIT = TxnRequest.newBuilder()
            .addSuccess(EtcdCall.put(ByteString.copyFromUtf8(SLOT), ByteString.EMPTY, Etcd.NO_LEASE)).build();

    private final Timeline time = new Timeline();
    private final Cluster ours = cluster(OUR_CLUSTER, Data.OURS);
    private final List<Server> servers = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private StoreChoice choice;
    private EtcdClient client;

    enum Layout {
        ONE_ADDRESS, THREE_ADDRESSES, ONE_NAME, PROXY;

        String host(int member) {
            return this == ONE_NAME ? "etcd" : "etcd" + member;
        }
    }

    enum Security { PLAIN, TLS, LOGIN }

    enum Fault { HANGS, DIES, IS_CUT_OFF, SLOWS_DOWN, IS_REPLACED }

    /** What a cluster holds: nothing, slots from before store ids, our store, or another store of the same name. */
    enum Data { NOTHING, SLOTS, OURS, FOREIGN }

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
            Server server = new Server("192.0.2." + i, ours, roundTrip);
            server.handshakeTrips = security == Security.PLAIN ? 2 : 4;
            server.needsLogin = security == Security.LOGIN;
            server.isProxied = layout == Layout.PROXY;
            servers.add(server);
            hosts.computeIfAbsent(layout.host(i), unseen -> new ArrayList<>()).add(server);
        }
        connect(hosts, security, random);
    }

    private void connect(Map<String, List<Server>> hosts, Security security, Random random) {
        List<URI> names = hosts.keySet().stream().map(host -> URI.create("http://" + host + ":2379/")).toList();
        boolean logsIn = security == Security.LOGIN;
        EtcdOptions options = new EtcdOptions(names, "p/", Duration.ofSeconds(1),
                Credentials.NONE, logsIn ? "u" : null, logsIn ? () -> "secret" : null);
        choice = new StoreChoice(options, (kind, sentence) -> log.add(sentence));
        client = new EtcdClient(options, choice, executor -> new SimulatedMembers(time, random, executor, hosts),
                time::nanos, () -> time.after(0, () -> client.drain()), (kind, sentence) -> log.add(sentence));
    }

    private void connect(int count) {
        connect(Layout.THREE_ADDRESSES, Security.PLAIN, count, 1, new Random(1));
    }

    /** Makes calls for a while, and returns the answers to them that have come by the end. */
    private List<Answer> load(long millis) {
        long start = time.now();
        while (time.now() < start + millis) {
            long calledAt = time.now();
            client.call(KVGrpc.getTxnMethod(), COMMIT, result -> {
                if (result.answer() != null) {
                    answers.add(new Answer(calledAt, time.now() - calledAt, result.header().getClusterId()));
                }
            });
            if (calledAt % 1000 < INTERVAL) {
                client.call(LeaseGrpc.getLeaseKeepAliveMethod(), LeaseKeepAliveRequest.getDefaultInstance(),
                        result -> { });
            }
            time.pass(INTERVAL);
        }
        return answers.stream().filter(answer -> answer.calledAt >= start).toList();
    }

    private Cluster cluster(long id, Data held) {
        EtcdModel data = new EtcdModel(time);
        if (held != Data.NOTHING) {
            data.put(SLOT, "");
        }
        if (held == Data.OURS || held == Data.FOREIGN) {
            data.put(ID_KEY, held == Data.OURS ? ID : FOREIGN_ID);
        }
        return new Cluster(id, data);
    }

    /** Checks that all calls succeed after the time for a recovery, and that they write to this cluster. */
    private void assertServedBy(Cluster cluster) {
        load(RECOVERY);
        long before = cluster.data().revision();

        assertThat(load(1000)).as("%s", new LinkedHashSet<>(log)).hasSize(10);
        assertThat(cluster.data().revision() - before).as("%s", new LinkedHashSet<>(log)).isEqualTo(10);
    }

    private void killAll() {
        servers.forEach(server -> server.isDead = true);
        load(SILENCE);
    }

    private void start(Fault fault, Server server) {
        switch (fault) {
            case HANGS -> server.isPaused = true;
            case DIES -> server.isDead = true;
            case IS_CUT_OFF -> server.isCutOff = true;
            case SLOWS_DOWN -> server.roundTrip = 800; // within the deadline, so no call fails
            case IS_REPLACED -> server.restart(cluster(OTHER_CLUSTER, Data.NOTHING));
        }
    }

    private void restart(int from, int to, Cluster cluster) {
        servers.subList(from, to).forEach(server -> server.restart(cluster));
    }

    private static void heal(Server server, int roundTrip) {
        if (server.isDead) {
            server.restart(server.cluster);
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
            if (schedule.fault == Fault.IS_REPLACED) {
                servers.get(0).cluster.data().put(ID_KEY, StoreName.of(client.store()).nextId(StoreName.UNKNOWN));
            }
            heal(servers.get(0), schedule.roundTrip);
        }
        load(RECOVERY);

        long back = time.now();
        load(6000);

        assertThat(answers).as("%s: %s", schedule, new LinkedHashSet<>(log))
                .filteredOn(answer -> answer.calledAt >= back && answer.calledAt < back + 5000)
                .hasSize(5000 / INTERVAL).allMatch(answer -> answer.took <= 1.2 * schedule.roundTrip + 10);
        if (!schedule.hasOneAddress()) {
            assertThat(answers).as("%s", schedule).allMatch(answer -> answer.clusterId == OUR_CLUSTER);
        }
    }

    @Test
    void aHealthyEtcdGetsFewProbesAndItsFirstMemberAllCalls() {
        connect(3);
        servers.get(0).roundTrip = 40; // the others answer first
        load(1000);
        servers.forEach(server -> {
            server.transactions = 0;
            server.probes = 0;
        });

        load(60_000);

        assertThat(servers).extracting(server -> server.transactions).containsExactly(600, 0, 0);
        assertThat(servers).extracting(server -> server.probes).containsOnly(12);
        assertThat(servers).extracting(server -> server.connections).containsOnly(1);
        assertThat(log).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "SLOTS"})
    void writesNothingUntilAnOperatorStartsTheCounter(Data before) {
        Cluster first = cluster(OUR_CLUSTER, before);
        long revision = first.data().revision();
        connect(3);
        restart(0, 3, first);

        assertThat(load(60_000)).isEmpty();
        assertThat(first.data().revision()).isEqualTo(revision);
        assertThat(log).isNotEmpty().allMatch(line -> line.contains("no counter under the prefix p/"));

        first.data().put(ID_KEY, ID);

        assertServedBy(first);
        assertThat(servers.subList(1, 3)).allMatch(server -> server.transactions == 0);
    }

    /** Its guard must stop the call that was sent only to get the reason of a refusal. */
    @Test
    void writesNothingToAnEmptyEtcdThatBeginsToAcceptItsPassword() {
        Cluster empty = cluster(OUR_CLUSTER, Data.NOTHING);
        connect(Layout.ONE_ADDRESS, Security.LOGIN, 1, 1, new Random(1));
        restart(0, 1, empty);
        servers.getFirst().rejectsThePassword = true;
        load(RECOVERY);

        servers.getFirst().rejectsThePassword = false;

        assertThat(load(RECOVERY)).isEmpty();
        assertThat(empty.data().get(SLOT)).isNull();
    }

    @Test
    void aStartingClientLeavesAnEmptyMemberBehindABalancer() {
        connect(1);
        Server empty = new Server("192.0.2.8", cluster(OTHER_CLUSTER, Data.NOTHING), 1);
        servers.getFirst().balanced.addAll(List.of(empty, new Server("192.0.2.9", ours, 1)));

        assertServedBy(ours);
    }

    @ParameterizedTest
    @EnumSource(Data.class)
    void anotherStoreNeverStandsInForOneThatHangs(Data held) {
        connect(2);
        assertServedBy(ours);
        servers.get(1).restart(cluster(OTHER_CLUSTER, held));
        load(2 * RECOVERY);

        servers.get(0).isPaused = true;
        assertThat(load(30_000)).isEmpty();
        servers.get(0).isPaused = false;

        assertServedBy(ours);
        assertThat(servers.get(1).transactions).isZero();
        assertThat(log).anyMatch(line -> line.contains("etcd1:2379 (192.0.2.1) is refused")
                && line.contains("cluster f0, and this node uses the store " + ID + " in etcd's cluster c1"));
    }

    /** Runs the command that the log has offered last. */
    private void followTheLog(Cluster at) {
        String command = Iterables.getLast(log.stream().filter(line -> line.contains("etcdctl")).toList());
        assertThat(command).matches(".*: etcdctl --endpoints http://etcd\\d?:2379 put " + ID_KEY + " \\S+");
        at.data().put(ID_KEY, command.substring(command.lastIndexOf(' ') + 1));
    }

    @ParameterizedTest
    @CsvSource({"1, OURS", "2, OURS", "3, OURS", "1, SLOTS", "3, SLOTS", "3, NOTHING", "3, FOREIGN"})
    void goesOnAfterARestoreOnlyByTheCommandInItsLog(int members, Data snapshot) {
        connect(3);
        load(2000);
        killAll();
        Cluster restored = cluster(OTHER_CLUSTER, snapshot);
        restart(3 - members, 3, restored);
        assertThat(load(60_000)).isEmpty();

        followTheLog(restored);

        assertServedBy(restored);
        assertThat(client.store().id().toStringUtf8()).isEqualTo(ID + ".1");
        assertThat(choice.refusedMembers()).isZero();
    }

    @Test
    void goesOnAfterARestoreOnOtherMachines() {
        connect(6);
        servers.subList(3, 6).forEach(server -> server.isDead = true);
        load(2000);
        killAll();
        Cluster restored = cluster(OTHER_CLUSTER, Data.OURS);
        restored.data().put(ID_KEY, ID + ".1");

        restart(3, 6, restored);

        assertServedBy(restored);
        assertThat(log).noneMatch(line -> line.contains("is refused"));
    }

    @Test
    void followsAGenerationThatIsWrittenIntoItsOwnStore() {
        connect(3);
        load(2000);

        ours.data().put(ID_KEY, ID + ".1798000000");

        assertServedBy(ours);
        assertThat(log).noneMatch(line -> line.contains("is refused"));
    }

    /** The operator has started our counter by mistake, and overwrites its id as the log of an older node says. */
    @Test
    void followsAGenerationOfAnotherStemOnlyInItsOwnCluster() {
        connect(1);
        load(2000);
        Cluster foreign = cluster(OTHER_CLUSTER, Data.NOTHING);
        foreign.data().put(ID_KEY, FOREIGN_ID + ".1");
        restart(0, 1, foreign);
        assertThat(load(SILENCE)).isEmpty();

        restart(0, 1, ours);
        ours.data().put(ID_KEY, FOREIGN_ID + ".1");

        assertServedBy(ours);
    }

    @Test
    void aStallDoesNotMoveTheClientToAGenerationThatItsStoreHasOutlived() {
        Cluster leftOver = cluster(OTHER_CLUSTER, Data.OURS);
        leftOver.data().put(ID_KEY, ID + ".1");
        connect(3);
        restart(2, 3, leftOver);
        load(RECOVERY);
        assertThat(log).isNotEmpty().allMatch(line -> line.contains("stop the old store, and write a later one"));

        servers.subList(0, 2).forEach(server -> server.isPaused = true);
        assertThat(load(30_000)).isEmpty();
        followTheLog(leftOver);

        assertServedBy(leftOver);
        assertThat(client.store().id().toStringUtf8()).isEqualTo(ID + ".2");
    }

    @Test
    void staysWithARestoredMemberWhenTheOldMajorityReturns() {
        Cluster restored = cluster(OTHER_CLUSTER, Data.OURS);
        connect(3);
        load(2000);
        killAll();
        restart(2, 3, restored);
        load(2000);
        followTheLog(restored);
        load(2000);

        restart(0, 2, ours);
        servers.forEach(server -> server.transactions = 0);
        assertServedBy(restored);
        servers.get(2).isPaused = true;
        load(SILENCE + RECOVERY);
        heal(servers.get(2), 1);

        assertServedBy(restored);
        assertThat(servers.subList(0, 2)).allMatch(server -> server.transactions == 0);
        assertThat(choice.refusedMembers()).isEqualTo(2);
    }

    /** Each letter is a name: our store, an old copy, an empty etcd, or a dead address. Capitals are one member. */
    @ParameterizedTest
    @CsvSource({"o, starts", "o-, starts", "oo-, starts", "oo--, starts", "coo, starts", "eoo, starts", "eeoo, starts",
        "CCoo, starts", "e, no counter", "ee-, no counter", "o--, half", "oc, half", "oc-, half", "oocc, half",
        "CCo, half", "e-, half", "e--, half", "oe-, half", "eeo, half"})
    void startsOnlyOnTheStoreOfTheMajority(String names, String outcome) {
        Cluster copy = cluster(OTHER_CLUSTER, Data.OURS);
        Cluster empty = cluster(OTHER_CLUSTER + 1, Data.NOTHING);
        connect(names.length());
        for (int i = 0; i < names.length(); i++) {
            char name = names.charAt(i);
            servers.get(i).isDead = name == '-';
            servers.get(i).id = Character.isUpperCase(name) ? name : i;
            servers.get(i).cluster = Map.of('c', copy, 'e', empty).getOrDefault(Character.toLowerCase(name), ours);
        }

        if (outcome.equals("starts")) {
            assertServedBy(ours);
        } else {
            assertThat(load(30_000)).isEmpty();
            assertThat(log).anyMatch(line -> line.contains(outcome));
            assertThat(log.stream().anyMatch(line -> line.contains("etcdctl"))).as("an offer to found")
                    .isEqualTo(outcome.equals("no counter"));
        }
    }

    /** A clone has the store id and the cluster id. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesAMemberThatHasLackedARevisionUntilItIsReplaced(boolean atTheStart) {
        Cluster clone = new Cluster(OUR_CLUSTER, ours.data().snapshot());
        raiseRevision(ours, 10);
        connect(3);
        load(atTheStart ? 0 : 2000);
        restart(0, 1, clone);
        assertServedBy(ours);

        raiseRevision(clone, 1000);
        servers.subList(1, 3).forEach(server -> server.isPaused = true);
        assertThat(load(SILENCE)).isEmpty();
        assertThat(log).anyMatch(line -> line.contains("is refused, because it has shown an earlier state"));

        restart(0, 1, ours);
        servers.get(0).id++;
        assertServedBy(ours);
    }

    @Test
    void aCloneThatIsAheadDoesNotOustOurStore() {
        connect(3);
        load(2000);
        Cluster clone = new Cluster(OUR_CLUSTER, ours.data().snapshot());
        raiseRevision(clone, 10_000);

        restart(2, 3, clone);
        load(SILENCE);

        assertServedBy(ours);
    }

    private static void raiseRevision(Cluster cluster, int writes) {
        for (int i = 0; i < writes; i++) {
            cluster.data().put("other", "");
        }
    }

    @ParameterizedTest
    @CsvSource({"FOREIGN, false", "FOREIGN, true", "SLOTS, false", "SLOTS, true"})
    void anotherCounterAtAListedAddressDoesNotTakeOver(Data held, boolean atTheStart) {
        connect(Layout.ONE_NAME, Security.PLAIN, 4, 1, new Random(1));
        servers.get(0).cluster = cluster(OTHER_CLUSTER, held);
        servers.get(0).isUnlisted = !atTheStart;
        load(2000);

        servers.get(0).isUnlisted = false;
        load(2 * RECOVERY);

        assertServedBy(ours);
        assertThat(servers.get(0).transactions).isZero();
    }

    @Test
    void aNameServerThatHangsDoesNotHoldUpTheStart() {
        connect(3);
        servers.get(2).lookUp = 20_000;

        assertThat(load(3000)).hasSize(30);
    }

    /** A wiped founder has our cluster id. */
    @ParameterizedTest
    @CsvSource({"0xC1, false", "0xC1, true", "0xF0, false", "0xF0, true"})
    void aWipedMemberLosesEvenIfItIsUpFirst(long wipedId, boolean isUpFirst) {
        connect(3);
        servers.forEach(server -> server.isDead = true);
        restart(0, 1, cluster(wipedId, Data.NOTHING));
        if (isUpFirst) {
            assertThat(load(10_000)).isEmpty();
        }

        restart(1, 3, ours);

        assertServedBy(ours);
        assertThat(servers.get(0).transactions).isZero();
    }

    @Test
    void aWipedMemberWithTwoAddressesCountsOnce() {
        connect(4);
        servers.get(1).id = servers.get(0).id;
        servers.forEach(server -> server.isDead = true);
        restart(0, 2, cluster(OTHER_CLUSTER, Data.NOTHING));
        assertThat(load(5000)).isEmpty();

        restart(2, 4, ours);

        assertServedBy(ours);
    }

    @ParameterizedTest
    @CsvSource({"0, 4000", "0, 60000", "60000, 60000"})
    void aStallDoesNotMoveTheClientToACopyThatItHasNotSeen(int idleTime, int stall) {
        connect(2);
        servers.get(1).isDead = true;
        load(2000);
        time.pass(idleTime);

        servers.get(0).isPaused = true;
        restart(1, 2, cluster(OTHER_CLUSTER, Data.OURS));
        load(stall);
        servers.get(0).isPaused = false;

        assertServedBy(ours);
        assertThat(servers.get(1).transactions).isZero();
    }

    @Test
    void aWipedFounderIsLeftAtOnce() {
        connect(3);
        load(2000);

        restart(0, 1, cluster(OUR_CLUSTER, Data.NOTHING));
        servers.get(0).transactions = 0;

        assertThat(load(10_000)).hasSize(100);
        assertThat(servers.get(0).transactions).isZero();
    }

    /** Only probes reach the failing member: either there is no store yet, or another member serves. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void logsEachReasonOfAFailingMemberOnce(int members) {
        connect(members);

        failInTurn(servers.get(members - 1), List.of("refused", "bad certificate", "refused", "bad certificate"));

        assertThat(log).filteredOn(line -> line.endsWith(": refused.")).hasSize(1);
        assertThat(log).filteredOn(line -> line.endsWith(": bad certificate.")).hasSize(1);
    }

    @Test
    void logsAtMostEightReasonsForEachOutageOfAMember() {
        connect(3);
        Server failing = servers.get(2);
        List<String> errors = LongStream.range(0, 20).mapToObj(number -> "error " + number).toList();

        failInTurn(failing, errors);
        assertThat(log).hasSize(8);

        failing.restart(ours);
        load(RECOVERY);
        failInTurn(failing, errors);
        assertThat(log).hasSize(16);
    }

    private void failInTurn(Server server, List<String> errors) {
        server.isDead = true;
        for (String error : errors) {
            server.connectError = error;
            load(RECOVERY);
        }
    }

    @Test
    void aWipedMemberDoesNotWinBecauseOursRefuseThePassword() {
        connect(Layout.THREE_ADDRESSES, Security.LOGIN, 3, 1, new Random(1));
        servers.get(0).cluster = cluster(OTHER_CLUSTER, Data.NOTHING);
        servers.subList(1, 3).forEach(server -> server.rejectsThePassword = true);

        assertThat(load(5000)).isEmpty();
        assertThat(log).anyMatch(line -> line.contains("no login: wrong password"));
        servers.forEach(server -> server.rejectsThePassword = false);

        assertServedBy(ours);
    }

    @Test
    void aNameThatShrinksToAWipedMemberIsNoLossOfAllData() {
        connect(Layout.ONE_NAME, Security.PLAIN, 3, 1, new Random(1));
        load(2000);

        restart(2, 3, cluster(OTHER_CLUSTER, Data.NOTHING));
        servers.subList(0, 2).forEach(server -> {
            server.isPaused = true;
            server.isUnlisted = true;
        });
        assertThat(load(SILENCE + RECOVERY)).isEmpty();
        servers.forEach(server -> {
            server.isPaused = false;
            server.isUnlisted = false;
        });

        assertServedBy(ours);
    }

    @Test
    void looksANameUpAgainWhenItsOnlyAddressIsWiped() {
        connect(Layout.ONE_NAME, Security.PLAIN, 3, 1, new Random(1));
        servers.subList(1, 3).forEach(server -> server.isUnlisted = true);
        load(2000);

        servers.forEach(server -> server.isUnlisted = false);
        restart(0, 1, cluster(OTHER_CLUSTER, Data.NOTHING));
        servers.get(0).transactions = 0;

        assertServedBy(ours);
        assertThat(servers.get(0).transactions).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesAMemberBehindABalancerThatCannotServe(boolean isLearner) {
        connect(1);
        Server bad = new Server("192.0.2.8", isLearner ? ours : cluster(OUR_CLUSTER, Data.NOTHING), 1);
        bad.isLearner = isLearner;
        Server first = new Server("192.0.2.7", ours, 1);
        servers.get(0).balanced.addAll(List.of(first, bad, bad, new Server("192.0.2.9", ours, 1)));
        load(2000);

        first.isDead = true;

        assertServedBy(ours);
        assertThat(bad.transactions).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachNameIsAMemberOfItsOwn(boolean isBehindOneIngress) {
        connect(Layout.THREE_ADDRESSES, Security.TLS, 3, 1, new Random(1));
        List<InetAddress> addresses = servers.stream().map(server -> server.address).toList();
        load(2000);
        for (int i = 0; i < 3; i++) {
            servers.get(i).address = addresses.get(isBehindOneIngress ? 0 : (i + 1) % 3);
        }
        restart(0, 3, ours);

        for (Server server : servers) {
            servers.forEach(other -> other.isDead = !other.equals(server));
            assertServedBy(ours);
        }
    }

    @Test
    void aCallThatARestoredClusterHasAnsweredIsNotRepeated() {
        connect(3);
        load(2000);
        restart(0, 3, cluster(OTHER_CLUSTER, Data.OURS));
        servers.forEach(server -> server.transactions = 0);

        load(INTERVAL);

        assertThat(servers).extracting(server -> server.transactions).containsExactly(1, 0, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void aSingleSlowMemberKeepsItsConnection(int seed) {
        connect(Layout.ONE_ADDRESS, Security.TLS, 1, 1, new Random(seed));
        load(2000);

        servers.get(0).roundTrip = 1300; // with its jitter, and after a deadline of 1 s, that is no silence yet
        load(RECOVERY);

        assertThat(load(10_000)).hasSizeGreaterThanOrEqualTo(80);
    }

    @Test
    void oneOfTwoMembersThatHangsDoesNotHoldUpTheLogin() {
        connect(Layout.THREE_ADDRESSES, Security.LOGIN, 2, 1, new Random(1));
        servers.get(0).isPaused = true;

        assertThat(load(3000)).hasSize(30);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 3000", "3, 0", "3, 3000"})
    void logsInAgainWhenARestoredMemberHoldsTheOldTokenBack(int members, int downtime) {
        connect(Layout.THREE_ADDRESSES, Security.LOGIN, members, 1, new Random(1));
        load(2000);
        servers.forEach(server -> server.isDead = true);
        load(downtime);

        servers.forEach(server -> server.holdsOldTokensBack = true);
        restart(0, members, ours);

        assertServedBy(ours);
    }

    /** A call may leave with the old token, and be refused after the client has dropped that token for silence. */
    @ParameterizedTest
    @ValueSource(ints = {1500, 1800, 2100, 2400, 2700, 3000})
    void logsInBeforeItRepeatsACallAfterARestart(int downtime) {
        connect(Layout.ONE_ADDRESS, Security.LOGIN, 1, 200, new Random(1));
        load(3000);
        servers.get(0).isDead = true;
        load(downtime);

        restart(0, 1, ours);

        assertThat(load(RECOVERY)).isNotEmpty();
        assertThat(log).noneMatch(line -> line.contains("refuses"));
    }

    @ParameterizedTest
    @EnumSource(Data.class)
    void countsRefusedMembersWhileTheyAnswer(Data held) {
        connect(5);
        load(2000);
        assertThat(choice.refusedMembers()).isZero();

        restart(3, 5, cluster(OTHER_CLUSTER, held));
        load(2 * RECOVERY);
        assertThat(choice.refusedMembers()).isEqualTo(2);

        servers.get(3).isDead = true;
        restart(4, 5, ours);
        load(RECOVERY);
        assertThat(choice.refusedMembers()).isZero();
    }
}
