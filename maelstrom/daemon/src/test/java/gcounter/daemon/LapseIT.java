package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import gcounter.daemon.store.EtcdStore;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdMembers;
import gcounter.services.etcd.EtcdOptions;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real etcd ends a daemon's term, as it does after a long pause. */
@Thorough
class LapseIT {
    @Test
    void nothingThatTheDaemonHoldsCountsAfterwards(@TempDir Path directory) throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); Daemons daemons = new Daemons(1)) {
            members.found("c/");
            EtcdOptions etcd = new EtcdOptions(members.uris(), "c/", Duration.ofSeconds(5));
            daemons.store(waker -> new EtcdStore(etcd, Daemons.RETENTION, waker, (_, line) -> daemons.told.add(line)));
            daemons.start("n0");
            Daemons.awaitReady(daemons.http("n0"));
            try (Talker older = new Talker(daemons.address("n0"), "n0")) {
                assertThat(add(older, 1).path("type").asString()).isEqualTo("add_ok");

                endTerm(members);
                assertThat(add(older, 10).path("type").asString()).isEqualTo("error");
                Await.value("the lapse", daemons.told::toString, log -> log.contains("paused or cut off"));
                assertThat(older.add("me", 100).path("type").asString()).as("without a key").isEqualTo("add_ok");
                Await.value("the next term", () -> Fixtures.metric(daemons.http("n0"), "ready"), ready -> ready == 1);

                assertThat(older.read("me")).isEqualTo(101);
                assertThat(add(older, 1000).path("code").asInt()).isEqualTo(11);
                assertThat(older.line()).as("the end of the connection").isNull();
            }
            try (Talker newer = new Talker(daemons.address("n0"), "n0")) {
                assertThat(add(newer, 1000).path("type").asString()).isEqualTo("add_ok");
                assertThat(newer.read("me")).isEqualTo(1101);
            }
        }
    }

    private static JsonNode add(Talker talker, long delta) throws IOException {
        return talker.ask("me", "{\"type\":\"add\",\"delta\":" + delta + ",\"key\":\"k" + delta + '"');
    }

    private static void endTerm(EtcdMembers members) throws Exception {
        RangeRequest mark = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("c/keys/")).build();
        long lease = members.ask(0, KVGrpc.getRangeMethod(), mark).getKvs(0).getLease();
        members.ask(0, LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
}
