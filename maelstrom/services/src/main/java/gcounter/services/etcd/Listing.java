package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.json.Json;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads all keys of a service in one snapshot. The first page is a linearizable read, and it fixes etcd's revision for
 * the pages that follow. A page stays far below the 4 MiB that a message of gRPC may have. For the client's thread.
 */
final class Listing {
    static final int PAGE = 5000;

    private final Etcd client;
    private final ByteString prefix;
    private final Consumer<EtcdResult<?>> onFailure;
    private final Consumer<ObjectNode> onValues;
    private final ObjectNode values = JsonNodeFactory.instance.objectNode();

    /**
     * @param prefix    what the service's keys begin with
     * @param onValues  takes the values by their keys
     * @param onFailure takes the result of a page that failed
     */
    Listing(Etcd client, ByteString prefix, Consumer<ObjectNode> onValues,
            Consumer<EtcdResult<?>> onFailure) {
        this.client = client;
        this.prefix = prefix;
        this.onValues = onValues;
        this.onFailure = onFailure;
    }

    void start() {
        page(prefix, 0);
    }

    /** @param revision 0 for the newest */
    private void page(ByteString first, long revision) {
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(first).setRangeEnd(KeyRange.beyond(prefix))
                .setLimit(PAGE).setRevision(revision);
        // Only a transaction can compare the store id.
        TxnRequest read = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(range)).build();
        client.call(KVGrpc.getTxnMethod(), read, result -> {
            if (result.answer() == null) {
                onFailure.accept(result);
                return;
            }
            RangeResponse page = result.answer().getResponses(0).getResponseRange();
            page.getKvsList().forEach(this::take);
            if (page.getMore()) {
                ByteString last = page.getKvs(page.getKvsCount() - 1).getKey();
                page(KeyRange.after(last), revision == 0 ? result.header().getRevision() : revision);
            } else {
                onValues.accept(values);
            }
        });
    }

    /** Skips keys that are not JSON strings, because other programs wrote them. */
    private void take(KeyValue entry) {
        try {
            JsonNode key = Json.MAPPER.readTree(entry.getKey().substring(prefix.size()).toByteArray());
            if (key.isString()) {
                values.set(key.stringValue(), value(entry.getValue()));
            }
        } catch (JacksonException _) {
            // Left out.
        }
    }

    /** A value that is not JSON becomes a string, so that the node can report it. */
    private static JsonNode value(ByteString bytes) {
        try {
            return Json.MAPPER.readTree(bytes.toByteArray());
        } catch (JacksonException _) {
            return StringNode.valueOf(bytes.toStringUtf8());
        }
    }
}
