package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SizeWatchTest {
    private static final int MIB = 1 << 20;

    private final List<String> warnings = new ArrayList<>();
    private FakeMember member;
    private EtcdClient client;
    private SizeWatch watch;
    private long now;

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember(0, new ArrayList<>());
        member.statusNeedsLogin = true;
        client = new EtcdClient(new EtcdOptions(List.of(member.uri()), "p/", Duration.ofMinutes(1),
                Credentials.NONE, "u", () -> "secret"), () -> { }, (kind, sentence) -> { });
        watch = new SizeWatch(client, () -> now, (kind, sentence) -> warnings.add(sentence));
    }

    @AfterEach
    void stop() {
        client.close();
        member.close();
    }

    /** A minute later etcd is this full. */
    private void pass(StatusResponse.Builder status) throws InterruptedException {
        member.status = status.build();
        now += Duration.ofMinutes(1).toNanos();
        int before = member.statusCalls.get();
        watch.pollIfDue();
        Await.until("the call", () -> {
            client.drain();
            return member.statusCalls.get() > before;
        }, () -> warnings);
        // Responses on one connection keep their order.
        client.ask(KVGrpc.getRangeMethod(), RangeRequest.getDefaultInstance());
    }

    @Test
    void countsTheSpaceThatOnlyADefragmentationReturns() throws Exception {
        pass(StatusResponse.newBuilder().setDbSize(2048L * MIB).setDbSizeInUse(139_264));
        assertThat(watch.latest().used()).isEqualTo(2048L * MIB);
        assertThat(warnings).singleElement().asString()
                .contains("100 %", "defrag --cluster shrinks its file, by about 2047 MiB");
    }

    @Test
    void saysOnceThatItsUserMayNotAsk() throws Exception {
        member.statusError = Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");
        pass(StatusResponse.newBuilder());
        pass(StatusResponse.newBuilder());
        assertThat(warnings).singleElement().asString().contains("refuses to report its size", "permission denied");
    }

    @Test
    void warnsWhenATenthOfTheQuotaIsFull() throws Exception {
        assertThat(watch.latest()).isEqualTo(StoreSize.UNKNOWN);
        pass(StatusResponse.newBuilder().setDbSize(200L * MIB));
        assertThat(watch.latest()).isEqualTo(new StoreSize(200L * MIB, Double.NaN));
        assertThat(warnings).isEmpty();
        pass(StatusResponse.newBuilder().setDbSize(410L * MIB));
        assertThat(warnings).singleElement().asString().contains("20 % of its quota (410 of 2048 MiB by default)",
                "--auto-compaction-retention is a few minutes", "raise etcd's --quota-backend-bytes");
    }

    @Test
    void readsTheQuotaThatEtcdStatesSince36() throws Exception {
        UnknownFieldSet quota = UnknownFieldSet.newBuilder()
                .addField(12, UnknownFieldSet.Field.newBuilder().addVarint(8L * MIB).build()).build();
        pass(StatusResponse.newBuilder().setDbSize(2L * MIB).setUnknownFields(quota));
        assertThat(watch.latest()).isEqualTo(new StoreSize(2L * MIB, 8L * MIB));
        assertThat(warnings).singleElement().asString().contains("25 % of its quota (2 of 8 MiB)");
    }

    @Test
    void raisesNoAlarmWithoutAQuota() throws Exception {
        UnknownFieldSet none = UnknownFieldSet.newBuilder()
                .addField(12, UnknownFieldSet.Field.newBuilder().addVarint(-1).build()).build();
        pass(StatusResponse.newBuilder().setDbSize(4096L * MIB).setUnknownFields(none));
        assertThat(watch.latest().quota()).isEqualTo(Double.POSITIVE_INFINITY);
        assertThat(warnings).isEmpty();
    }
}
