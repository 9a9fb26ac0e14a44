package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.daemon.server.DaemonOptions;
import gcounter.daemon.server.HttpRules;
import gcounter.daemon.server.Log;
import gcounter.daemon.store.EtcdStore;
import gcounter.services.etcd.EtcdMembers;
import gcounter.services.etcd.EtcdOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adds of a node stay when it leaves the cluster. */
class DepartedNodesIT {
    private static final HostAndPort ANYWHERE = HostAndPort.fromParts("127.0.0.1", 0);

    @TempDir
    private Path directory;

    private static Daemon start(String node, EtcdMembers members) throws IOException {
        EtcdOptions etcd = new EtcdOptions(members.uris(), "gcounter/", Duration.ofSeconds(1));
        DaemonOptions options = new DaemonOptions(node, "gcounter", Map.of(), ANYWHERE, ANYWHERE,
                new HttpRules(true, List.of()), null, null, "etcd", 10, 4096, 600, 0, 8);
        Daemon daemon = new Daemon(options,
                waker -> new EtcdStore(etcd, Daemons.RETENTION, waker, (kind, sentence) -> { }),
                new Log(line -> { }, node), reason -> { });
        daemon.start();
        Daemons.awaitReady(HostAndPort.fromParts("127.0.0.1", daemon.addresses().get(1).getPort()));
        return daemon;
    }

    private static Talker talker(Daemon daemon, String node) throws IOException {
        return new Talker(HostAndPort.fromParts("127.0.0.1", daemon.addresses().get(0).getPort()), node);
    }

    @Test
    void countsWhatANodeAddedUnderItsFormerName() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory)) {
            members.found("gcounter/");
            Daemon before = start("n0", members);
            try (Talker talker = talker(before, "n0")) {
                assertThat(talker.add("me", 7).path("type").asString()).isEqualTo("add_ok");
            }
            before.stop();
            Daemon after = start("web1", members);
            try (Talker talker = talker(after, "web1")) {
                assertThat(talker.read("me")).isEqualTo(7);
                talker.add("me", 2);
                assertThat(talker.read("me")).isEqualTo(9);
            }
            URI page = URI.create("http://127.0.0.1:" + after.addresses().get(1).getPort() + "/v1/cluster");
            try (InputStream in = page.toURL().openStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\"departed\":[{\"node\":\"n0\",\"total\":7}]");
            }
            after.stop();
        }
    }
}
