package gcounter.maelstrom.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Needs;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Takes the commands from the daemon's pages, and runs them as they stand. The machines are addresses on loopback. One
 * cluster goes through all procedures, and its value has to be exact after each.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class ClusterPageIT {
    private static final Path README = Path.of("../daemon/README.md");
    private static final Path CLUSTER_PAGE = README.resolveSibling("doc/cluster.md");
    private static final Path OPERATING_PAGE = README.resolveSibling("doc/operating.md");
    private static final Path GITIGNORE = Path.of("../../.gitignore").toAbsolutePath();
    private static final String SET_UP = "Setting up";
    private static final String CHECK = "Checking the cluster";
    private static final String REPLACE = "Replacing a member of etcd";
    private static final String BACKUP = "Backup";
    private static final String RESTORE = "Restore";
    private static final String PAUSE = "The pause for keys";
    private static final String STOP_DAEMON = "stop \"$COUNTER\"\n";
    private static final String START_DAEMON = "start_counter\n" + repeated("ask https://$HERE:8080/readyz");
    private static final String FRESH_READ = "ask \"https://$HERE:8080/v1/counter?read=fresh\"";
    private static final Pattern CURL_EXAMPLE = Pattern.compile("\\$ (curl .*)\n(.*)");
    private static final String ADD = "ask https://$HERE:8080/v1/counter/add -H Content-Type:application/json";
    private static final String LIST_DATA = "echo etcd-*/";
    private static final String LIVE_DATA = "etcd-n0/ etcd-n1/ etcd-n2/";
    private static final int MACHINES = 3;
    private static final int QUOTA_BYTES = 16 << 20;

    @TempDir
    private Path directory;

    /** The pages' ports are fixed, so each run takes addresses of its own. */
    private final String network = "127.77." + ThreadLocalRandom.current().nextInt(1, 255) + '.';
    private final List<OperatorShell> shells = new ArrayList<>();
    private final List<OperatorShell> machines = new ArrayList<>();
    private PageCommands pages;
    private long acknowledged;

    @BeforeEach
    void checkTheSystem() {
        Needs.linux();
        Needs.program("curl");
    }

    @AfterEach
    void stop() {
        shells.forEach(OperatorShell::close);
    }

    @Test
    void theFirstTrialPrintsWhatTheReadmeShows() throws IOException {
        String host = network + (MACHINES + 1);
        String start = new PageCommands(README).take("`counterd`: the counter on a network", "counterd");
        String readme = Files.readString(README).replace("127.0.0.1", host);
        OperatorShell shell = openShell();

        shell.run(start.replace("127.0.0.1", host).strip() + " 2>counterd.log &");
        shell.run(repeated("curl -sf http://" + host + ":8080/readyz"));

        assertThat(CURL_EXAMPLE.matcher(readme).results()).isNotEmpty()
                .allSatisfy(example -> assertThat(shell.run(example.group(1))).isEqualTo(example.group(2)));
    }

    @Test
    @Thorough
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachProcedureKeepsTheValueExact() throws IOException {
        Needs.program("etcd");
        Needs.program("etcdctl");
        Needs.program("openssl");
        Needs.program("git");
        pages = new PageCommands(CLUSTER_PAGE, OPERATING_PAGE);

        setUp();
        renewACertificate();
        checkWhileEachMemberIsKilled();
        freeAFullQuota();
        restoreUnderRunningDaemons();
        replaceAMember();
        restoreWhileAllDaemonsAreDown();

        assertThat(pages.untaken()).as("commands that no test runs").isEmpty();
    }

    private void setUp() throws IOException {
        for (int number = 0; number < MACHINES; number++) {
            machines.add(logIn(number));
        }
        onEach("export ETCD_QUOTA_BACKEND_BYTES=" + QUOTA_BYTES);
        onOne(pages.take(SET_UP, "openssl"));
        onEach(pages.take(SET_UP, "start_etcd"));
        onOne(pages.take(SET_UP, "auth enable"));
        onEach(repeated("grep -q 'no counter' gcounter-$ME.log"));
        String start = pages.take(SET_UP, "new_counter");
        onOne(start);
        String id = onOne("ctl get gcounter/store-id");
        assertThat(onOne(start)).contains("FAILURE");
        assertThat(onOne("ctl get gcounter/store-id")).isEqualTo(id);

        assertCountsExactly();
        String asClient = "etcdctl --endpoints https://$HERE:2379 --cacert ca.pem --cert client.pem --key client.key";
        assertThat(onOne(failing(asClient + " put gcounter/a b"))).contains("permission denied");
        String listMembers = "curl -fsS --http1.1 --noproxy '*' --cacert members-ca.pem https://$HERE:2380/members";
        onOne(failing(listMembers + " --cert client.pem --key client.key"));
        onOne(listMembers + " --cert member-n1.pem --key member-n1.key");
    }

    private void renewACertificate() {
        String printKept = "cksum ca.* members-ca.* etcd.password";
        String kept = onOne(printKept);
        String old = onOne("cat n0.pem");

        onOne(pages.take(SET_UP, "openssl"));
        assertThat(onOne(printKept)).isEqualTo(kept);
        onOne(pages.take("Certificates and users", "sign ca"));

        assertThat(onOne("cat n0.pem")).isNotEqualTo(old);
        assertCountsExactly();
    }

    private void checkWhileEachMemberIsKilled() throws IOException {
        OperatorShell client = logIn(0);
        onEach(pages.take(CHECK, "start_daemon"));
        client.begin(pages.take(CHECK, "maelstrom load"));
        onOne(repeated("ctl get --prefix check/keys/ --limit 1 | grep -q ."));
        machines.forEach(this::killAndRestartEtcd);
        client.finish();
        onEach(pages.take(CHECK, "stop"));
        onOne(pages.take(CHECK, "ctl del"));

        assertCountsExactly();
        assertThat(onOne("ctl get --prefix check/")).isEmpty();
    }

    private void freeAFullQuota() {
        onOne("while openssl rand -hex 100000 | ctl put filler; do :; done");
        onOne(repeated("ctl alarm list | grep NOSPACE"));
        assertThat(onOne(failing(ADD + " -H Idempotency-Key:full -d '{\"delta\":0}'"))).contains("504");

        onOne(pages.take("Compaction", "defrag"));

        assertCountsExactly();
        assertThat(onOne("ctl alarm list")).isEmpty();
    }

    private void restoreUnderRunningDaemons() {
        onOne(pages.take(BACKUP, "snapshot save"));
        onOne(STOP_DAEMON + START_DAEMON);
        machines.forEach(machine -> addWithKey(machine, 7000));

        restore("first");
        for (OperatorShell machine : machines) {
            assertThat(machine.run(repeated(FRESH_READ))).endsWith("{\"value\":" + acknowledged + "}");
            assertThat(machine.run(failing(ADD + " -H Idempotency-Key:early -d '{\"delta\":1}'"))).contains("503");
            machine.run(repeated("ask https://$HERE:8080/readyz"));
        }
        onOne(pages.take(PAUSE, "keys-complete"));
        onEach(STOP_DAEMON); // so that the value comes from etcd alone
        onEach(START_DAEMON);
        deleteOldData();

        assertCountsExactly();
        killAndRestartEtcd(machines.get(2)); // as a reboot does
    }

    private void replaceAMember() {
        OperatorShell broken = machines.get(2);
        broken.run(pages.take(REPLACE, "rm -rf"));
        assertCountsExactly();

        onOne(pages.take(REPLACE, "member remove"));
        broken.run(pages.take(REPLACE, "start_etcd"));

        killAndRestartEtcd(machines.get(0)); // the majority then needs the new member
    }

    private void restoreWhileAllDaemonsAreDown() {
        onOne(pages.take(BACKUP, "snapshot save"));
        onEach(STOP_DAEMON);

        restore("second");
        onEach(START_DAEMON);
        onOne(pages.take(PAUSE, "keys-complete"));
        deleteOldData();

        assertCountsExactly();
    }

    private void restore(String token) {
        String printClusterId = "ctl endpoint status --write-out fields | grep ClusterID";
        String oldId = onOne(printClusterId);
        String restore = "TOKEN=" + token + '\n' + pages.take(RESTORE, "snapshot restore");
        assertThat(onOne(failing(restore))).as("a restore under a running member").contains("Stop it first");
        assertThat(onOne(LIST_DATA)).isEqualTo(LIVE_DATA);

        onEach(pages.take(RESTORE, "stop \"$ETCD\""));
        onEach(restore);
        assertThat(onOne(repeated(printClusterId))).doesNotContain(oldId);
        onOne(pages.take(RESTORE, "put gcounter/store-id"));
    }

    private void deleteOldData() {
        assertGitIgnoresAllFiles(); // first, so that it sees the old data too
        onEach(pages.take(RESTORE, "rm -rf"));
        assertThat(onOne(LIST_DATA)).isEqualTo(LIVE_DATA);
    }

    /** The pages run in a checkout, where {@code git add .} must not take a key, a password or a backup. */
    private void assertGitIgnoresAllFiles() {
        String untracked = "git init -q && git ls-files --others --exclude=/" + OperatorShell.OWN_FILES;
        assertThat(onOne(untracked).lines()).contains("ca.key", "etcd.password", "counter.db");
        assertThat(onOne(untracked + " --exclude-from='" + GITIGNORE + "'")).as("files that git would add").isEmpty();
    }

    private void killAndRestartEtcd(OperatorShell machine) {
        machine.run("kill -9 $ETCD; ! wait $ETCD");
        assertCountsExactly();
        machine.run("start_etcd; " + repeated("ctl endpoint health"));
    }

    /** Adds at each node, and then reads at each. */
    private void assertCountsExactly() {
        machines.forEach(machine -> addWithKey(machine, 1));
        for (OperatorShell machine : machines) {
            String read = machine.run(repeated(FRESH_READ));
            assertThat(read).endsWith("{\"value\":" + acknowledged + "}");
        }
    }

    private void addWithKey(OperatorShell machine, long delta) {
        machine.run(repeated(ADD + " -H Idempotency-Key:after-" + acknowledged + " -d '{\"delta\":" + delta + "}'"));
        acknowledged += delta;
    }

    private static String failing(String commands) {
        return "! {\n" + commands + "\n}";
    }

    private static String repeated(String command) {
        return "until " + command + "; do sleep 0.5; done";
    }

    private String onOne(String commands) {
        return machines.get(0).run(commands);
    }

    private void onEach(String commands) {
        machines.forEach(machine -> machine.begin(commands));
        machines.forEach(OperatorShell::finish);
    }

    private OperatorShell logIn(int machine) throws IOException {
        String firstLine = "ME=n" + machine + " HERE=" + network + (machine + 1);
        OperatorShell shell = openShell();
        shell.run(pages.take("Three machines", "ME=").replace("10.0.0.", network).replaceFirst(".*", firstLine));
        return shell;
    }

    private OperatorShell openShell() throws IOException {
        OperatorShell shell = new OperatorShell(directory);
        shells.add(shell);
        return shell;
    }
}
