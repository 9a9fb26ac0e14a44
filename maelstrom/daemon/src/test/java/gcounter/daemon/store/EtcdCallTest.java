package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.protobuf.ByteString;
import gcounter.node.intake.Submitter;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.EtcdCall;
import gcounter.services.etcd.EtcdError;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.RequestGate.Leases;
import gcounter.services.kv.KeyValueRequest;
import gcounter.services.kv.ServiceException;
import io.etcd.jetcd.api.TxnRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class EtcdCallTest {
    /** A commit that may create its slot has every key twice, because it has two branches. */
    @Test
    void theLargestCommitFitsIntoTheSizeThatTheLogAdvises() throws ServiceException {
        String prefix = "c".repeat(64) + '/';
        ObjectNode cas = JsonNodeFactory.instance.objectNode().put("type", "cas").put("key", "n".repeat(1000))
                .put("from", "f".repeat(200)).put("to", "t".repeat(200)).put("create_if_not_exists", true);
        ObjectNode keys = cas.putObject("keys");
        for (int i = 0; i < 100; i++) {
            keys.put(Strings.padStart(Integer.toString(i), Submitter.MAX_KEY, 'k'), Long.MAX_VALUE);
        }
        EtcdCall call = new EtcdCall(ByteString.copyFromUtf8(prefix + "seq-kv/"),
                ByteString.copyFromUtf8(prefix + "keys/"), KeyValueRequest.of(cas));
        Contents store = new Contents(1, ByteString.copyFromUtf8("id"));
        Leases leases = new Leases(Long.MAX_VALUE, Long.MAX_VALUE);
        EtcdOptions options = new EtcdOptions(List.of(), prefix, Duration.ZERO);
        TxnRequest sent = new StoreChoice(options, (kind, text) -> { }).guard(call.transaction(leases), store);

        String advice = EtcdError.ALL.get("request is too large").advice();

        assertThat(sent.getSerializedSize()).isLessThan(Integer.parseInt(advice.replaceAll("\\D", "")));
    }
}
