package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdMembers;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A daemon and the system's limits on open files and on threads. */
@Thorough
class SystemLimitsIT {
    private static final int FILES = 100;

    private final HostAndPort address = Fixtures.freeAddress();
    private final List<Socket> clients = new ArrayList<>();
    private DaemonProcess daemon;

    @AfterEach
    void kill() throws InterruptedException {
        if (daemon != null) { // null if the machine has no etcd
            daemon.kill();
        }
    }

    @Test
    void logsTheLimitAndServesAgainWhenClientsLeave(@TempDir Path directory) throws IOException, InterruptedException {
        // From a directory, the JVM would need a file for each class that it loads.
        String jar = Path.of("target", "counterd-app.jar").toString();
        daemon = new DaemonProcess(jar, "n0", directory, List.of("--store", "memory", "--listen", address.toString()));
        daemon.jvmOptions("-XX:ActiveProcessorCount=2").openFiles(FILES).start();
        daemon.awaitListening(address);
        try (Talker first = new Talker(address, "n0")) {
            first.add("me", 3);
        }

        for (int i = 0; i < FILES; i++) {
            clients.add(new Socket(address.getHost(), address.getPort()));
        }
        Await.value("the limit in the log", daemon::log, log -> log.contains("Check the limit on open files"));
        for (Socket client : clients) {
            client.close();
        }

        try (Talker next = new Talker(address, "n0")) {
            assertThat(next.read("me")).isEqualTo(3);
        }
    }

    /** A thread that starts later may meet a limit, and the channel to etcd would then fail for good. */
    @Test
    void reachesEtcdOnOneThreadHoweverManyProcessorsItHas(@TempDir Path directory)
            throws IOException, InterruptedException {
        daemon = new DaemonProcess("n0", directory,
                List.of("--listen", address.toString(), "--store", "etcd=http://" + Fixtures.freeAddress()));
        daemon.jvmOptions("-XX:ActiveProcessorCount=32").start();
        Await.value("a failed call", daemon::log, log -> log.contains("etcd can't be reached"));

        assertThat(daemon.threadDump()).containsOnlyOnce("\"etcd-").doesNotContain("\"grpc-default-worker");
    }

    @Test
    void startsNoThreadForAHandshakeWithEtcd(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("authority"));
        Credentials own = authority.issue("n0");
        try (EtcdMembers members = new EtcdMembers(1, directory, authority.issue("etcd"))) {
            members.found("gcounter/");
            daemon = new DaemonProcess("n0", directory, List.of("--listen", address.toString(),
                    "--store", members.flag(), "--etcd-ca", own.authority().toString(),
                    "--etcd-cert", own.certificate().toString(), "--etcd-key", own.key().toString()));
            daemon.start();
            daemon.awaitListening(address);
            try (Talker client = new Talker(address, "n0")) {
                client.add("me", 3);
            }

            assertThat(daemon.threadDump()).doesNotContain("\"grpc-");
        }
    }
}
