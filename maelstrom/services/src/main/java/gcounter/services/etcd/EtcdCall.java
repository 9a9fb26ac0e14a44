package gcounter.services.etcd;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import gcounter.services.etcd.RequestGate.Leases;
import gcounter.services.json.Json;
import gcounter.services.kv.Answers;
import gcounter.services.kv.KeyValueRequest;
import gcounter.services.kv.ServiceException;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a key-value request into one transaction of etcd, and etcd's response into the reply. With a single
 * transaction, an error describes the state that was compared, and a value is written atomically with the keys of its
 * adds. Immutable.
 *
 * <p>An outer transaction tests whether the value exists, and the inner ones test the keys. Etcd limits the sum of the
 * comparisons along a branch, so a branch can't compare a hundred keys twice.
 */
public final class EtcdCall {
    private final KeyValueRequest request;
    private final ByteString slot;
    private final ByteString from;
    private final ByteString to;
    private final ByteString keysPrefix;
    private final List<Key> keys = new ArrayList<>();

    /**
     * @param prefix     goes before the request's key
     * @param keysPrefix goes before the keys of adds
     */
    public EtcdCall(ByteString prefix, ByteString keysPrefix, KeyValueRequest request) throws ServiceException {
        this.request = request;
        this.keysPrefix = keysPrefix;
        slot = prefix.concat(bytes(request.key()));
        from = request.from() == null ? null : bytes(request.from());
        to = request.to() == null ? null : bytes(request.to());
        for (Map.Entry<String, Long> key : request.keys().entrySet()) {
            keys.add(new Key(key.getKey(), keysPrefix.concat(ByteString.copyFromUtf8(key.getKey())),
                    ByteString.copyFromUtf8(key.getValue().toString())));
        }
    }

    /** The key of an add. */
    private record Key(String name, ByteString path, ByteString delta) {
    }

    private static ByteString bytes(JsonNode value) throws ServiceException {
        return ByteString.copyFrom(CanonicalJson.bytes(value));
    }

    /** The number of keys of adds that it puts. */
    int keys() {
        return request.kind() == KeyValueRequest.Kind.CAS ? keys.size() : 0;
    }

    public TxnRequest transaction(Leases leases) {
        return switch (request.kind()) {
            case READ -> read();
            case WRITE -> TxnRequest.newBuilder().addSuccess(put(slot, to, Etcd.NO_LEASE)).build();
            case CAS -> request.create() ? create(leases) : swap(leases);
        };
    }

    private TxnRequest read() {
        TxnRequest.Builder transaction = TxnRequest.newBuilder().addSuccess(range(slot));
        for (Key key : keys) {
            transaction.addSuccess(range(key.path));
        }
        return transaction.build();
    }

    /** Puts the value if there is none, and swaps it otherwise. */
    private TxnRequest create(Leases leases) {
        TxnRequest.Builder absent = TxnRequest.newBuilder().addCompare(absent(slot)).addFailure(nested(swap(leases)));
        if (keys.isEmpty()) {
            return absent.addSuccess(put(slot, to, Etcd.NO_LEASE)).build();
        }
        return absent.addSuccess(nested(put(TxnRequest.newBuilder(), leases))).build();
    }

    private TxnRequest swap(Leases leases) {
        return put(TxnRequest.newBuilder().addCompare(holds(slot, from)), leases);
    }

    /** Puts the new value and the keys if none of the keys exists, and reads them all otherwise. */
    private TxnRequest put(TxnRequest.Builder transaction, Leases leases) {
        transaction.addSuccess(put(slot, to, Etcd.NO_LEASE)).addFailure(range(slot));
        for (Key key : keys) {
            transaction.addCompare(absent(key.path)).addSuccess(put(key.path, key.delta, leases.ofKeys()))
                    .addFailure(range(key.path));
        }
        if (leases.required() != Etcd.NO_LEASE) { // a put fails with an expired lease, and no add has the empty key
            transaction.addSuccess(put(keysPrefix, ByteString.EMPTY, leases.required()));
        }
        return transaction.build();
    }

    public static Compare holds(ByteString key, ByteString value) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.VALUE)
                .setResult(Compare.CompareResult.EQUAL).setValue(value).build();
    }

    public static Compare absent(ByteString key) {
        return Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.EQUAL).setVersion(0).build();
    }

    public static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }

    public static RequestOp range(ByteString key) {
        return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
    }

    /** Returns what a transaction's last operation has read; the default instance if that is nothing. */
    public static KeyValue lastRead(TxnResponse answer) {
        ResponseOp last = Iterables.getLast(answer.getResponsesList(), ResponseOp.getDefaultInstance());
        return Iterables.getFirst(last.getResponseRange().getKvsList(), KeyValue.getDefaultInstance());
    }

    private static RequestOp nested(TxnRequest transaction) {
        return RequestOp.newBuilder().setRequestTxn(transaction).build();
    }

    /** Converts etcd's response into the service's reply. */
    ObjectNode answer(TxnResponse response) throws IOException {
        TxnResponse result = innermost(response);
        return switch (request.kind()) {
            case READ -> {
                ObjectNode known = knownKeys(result);
                if (!known.isEmpty()) {
                    yield request.keysKnown(known);
                }
                ByteString current = found(result, 0);
                yield current == null ? KeyValueRequest.missing() : KeyValueRequest.found(value(current));
            }
            case WRITE -> {
                if (!result.getSucceeded()) {
                    throw new IOException("a put without a condition did not succeed");
                }
                yield Answers.of("write_ok");
            }
            case CAS -> result.getSucceeded() ? Answers.of("cas_ok") : failed(result);
        };
    }

    private static TxnResponse innermost(TxnResponse response) {
        TxnResponse result = response;
        while (result.getResponsesCount() > 0 && result.getResponses(0).hasResponseTxn()) {
            result = result.getResponses(0).getResponseTxn();
        }
        return result;
    }

    private ObjectNode failed(TxnResponse result) throws IOException {
        ByteString current = found(result, 0);
        if (current == null && !request.create()) {
            return KeyValueRequest.missing();
        }
        if (current != null && !current.equals(from)) {
            return request.mismatch(value(current));
        }
        ObjectNode known = knownKeys(result);
        if (known.isEmpty()) {
            throw new IOException("a transaction failed though all that it asked for was there");
        }
        return request.keysKnown(known);
    }

    /** The keys of adds that the transaction's reads found, with their deltas. */
    private ObjectNode knownKeys(TxnResponse result) throws IOException {
        ObjectNode known = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < keys.size(); i++) {
            ByteString delta = found(result, i + 1);
            if (delta != null) {
                known.set(keys.get(i).name, value(delta));
            }
        }
        return known;
    }

    /** The value that one of the transaction's reads found, or null. */
    private static ByteString found(TxnResponse result, int index) throws IOException {
        if (index >= result.getResponsesCount() || !result.getResponses(index).hasResponseRange()) {
            throw new IOException("a transaction's answer says neither that it succeeded nor what was there");
        }
        RangeResponse range = result.getResponses(index).getResponseRange();
        return range.getKvsCount() == 0 ? null : range.getKvs(0).getValue();
    }

    private static JsonNode value(ByteString bytes) throws IOException {
        try {
            return Json.MAPPER.readTree(bytes.toByteArray());
        } catch (JacksonException e) {
            throw new IOException("a value is not JSON: " + e.getOriginalMessage(), e);
        }
    }
}
