package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.services.Fixtures;
import gcounter.testkit.Await;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A daemon serves its clients while the name server hangs, or while nobody reads its log. */
class BlockingCallsIT {
    private final HostAndPort address = Fixtures.freeAddress();
    @TempDir
    private Path directory;
    private Path pipe;
    private DaemonProcess daemon;

    @BeforeEach
    void makePipe() throws IOException, InterruptedException {
        pipe = directory.resolve("pipe");
        assertThat(Await.exit(new ProcessBuilder("mkfifo", pipe.toString()).start())).isZero();
    }

    @AfterEach
    void kill() throws InterruptedException {
        daemon.kill();
    }

    /** The JVM reads host names from a pipe to which nobody writes. */
    @Test
    void answersWhileTheNameOfAPeerIsResolved() throws IOException {
        daemon = new DaemonProcess("n0", directory, List.of("--http", address.toString(), "--peer", "n1=n1.test:7000",
                "--store", "etcd=http://" + Fixtures.freeAddress()));
        daemon.jvmOptions("-Djdk.net.hosts.file=" + pipe, "-XX:ActiveProcessorCount=1").start();

        Await.value("two seconds of turns", daemon::log, log -> log.contains("the store has not answered"));

        Await.until("a page of metrics", () -> Fixtures.metric(address, "clients") >= 0, daemon::log);
        assertThat(daemon.log()).doesNotContain("A peer can't be reached");
    }

    @Test
    void servesAndEndsWhileItsLogIsFull() throws IOException, InterruptedException {
        HostAndPort http = Fixtures.freeAddress();
        daemon = new DaemonProcess("n0", directory,
                List.of("--store", "memory", "--listen", address.toString(), "--http", http.toString()));
        daemon.jvmOptions("-Dslf4j.internal.verbosity=ERROR"); // only tests have SLF4J, which prints by itself
        // Pipes differ in size, so a process writes until it blocks.
        Process filler = new ProcessBuilder("sh", "-c", "exec cat /dev/zero >\"$0\"", pipe.toString()).start();
        try (InputStream unread = new FileInputStream(pipe.toFile())) {
            Await.value("bytes in the pipe", unread::available, bytes -> bytes > 0);
            daemon.start(pipe);
            daemon.awaitListening(http);
            Daemons.awaitReady(http);
            try (Talker client = new Talker(address, "n0")) {
                client.add("me", 3);
                assertThat(client.read("me")).isEqualTo(3);
            }
            assertThat(daemon.stop()).isZero();
        } finally {
            filler.destroy();
        }
    }
}
