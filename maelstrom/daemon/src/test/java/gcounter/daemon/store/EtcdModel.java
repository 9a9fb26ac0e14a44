package gcounter.daemon.store;

import com.google.protobuf.ByteString;
import gcounter.services.etcd.KeyRange;
import gcounter.services.json.Json;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** The data of etcd: transactions, ranges, leases that expire, and snapshots. Times are milliseconds. */
final class EtcdModel {
    private final Timeline time;
    private final TreeMap<String, KeyValue> values = new TreeMap<>();
    private final Map<Long, Lease> leases = new HashMap<>();
    private final Map<Long, Long> keysOnLeases = new HashMap<>();
    private long revision = 1;
    private long grants;
    private long shortestKeyLife = Long.MAX_VALUE;
    private long mostKeysOnALease;

    private record Lease(long ttl, long expiresAt) {
    }

    EtcdModel(Timeline time) {
        this.time = time;
    }

    /**
     * Returns the response that belongs to the request.
     *
     * @param sentAt when the life of its keys begins. The request may have been on its way for any time since
     */
    Object execute(Object request, long sentAt) throws StatusException {
        expire();
        if (request instanceof LeaseGrantRequest grant) {
            long id = (time.now() << Short.SIZE) + ++grants; // as in etcd, a restored copy repeats no id
            startLease(id, TimeUnit.SECONDS.toMillis(grant.getTTL()));
            return LeaseGrantResponse.newBuilder().setID(id).setTTL(grant.getTTL()).build();
        }
        if (request instanceof LeaseKeepAliveRequest renewal) {
            return renew(renewal.getID());
        }
        List<PutRequest> puts = new ArrayList<>();
        TxnResponse response = evaluate((TxnRequest) request, puts);
        apply(puts, sentAt);
        return response;
    }

    private LeaseKeepAliveResponse renew(long id) {
        if (!leases.containsKey(id)) {
            return LeaseKeepAliveResponse.getDefaultInstance();
        }
        long ttl = leases.get(id).ttl;
        startLease(id, ttl);
        return LeaseKeepAliveResponse.newBuilder().setID(id).setTTL(TimeUnit.MILLISECONDS.toSeconds(ttl)).build();
    }

    private void startLease(long id, long ttl) {
        leases.put(id, new Lease(ttl, time.now() + ttl));
    }

    private void expire() {
        if (leases.values().removeIf(lease -> lease.expiresAt <= time.now())) {
            values.values().removeIf(value -> isGone(value.getLease()));
        }
    }

    private boolean isGone(long lease) {
        return lease != 0 && !leases.containsKey(lease);
    }

    /** Collects the puts, because a transaction applies all of them or none. */
    private TxnResponse evaluate(TxnRequest request, List<PutRequest> puts) {
        boolean holds = request.getCompareList().stream().allMatch(this::holds);
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(holds);
        for (RequestOp operation : holds ? request.getSuccessList() : request.getFailureList()) {
            ResponseOp.Builder result = response.addResponsesBuilder();
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> result.setResponseRange(range(operation.getRequestRange(), puts));
                case REQUEST_TXN -> result.setResponseTxn(evaluate(operation.getRequestTxn(), puts));
                case REQUEST_PUT -> {
                    puts.add(operation.getRequestPut());
                    result.setResponsePut(PutResponse.getDefaultInstance());
                }
                default -> throw new AssertionError("the model lacks " + operation);
            }
        }
        return response.build();
    }

    private boolean holds(Compare compare) {
        if (compare.getResult() != Compare.CompareResult.EQUAL || compare.getVersion() != 0) {
            throw new AssertionError("the model lacks " + compare);
        }
        KeyValue found = values.get(compare.getKey().toStringUtf8());
        return switch (compare.getTarget()) {
            case VERSION -> found == null;
            case VALUE -> found != null && found.getValue().equals(compare.getValue());
            default -> throw new AssertionError("the model lacks " + compare);
        };
    }

    private void apply(List<PutRequest> puts, long sentAt) throws StatusException {
        if (puts.stream().anyMatch(put -> isGone(put.getLease()))) {
            throw Status.NOT_FOUND.withDescription("etcdserver: requested lease not found").asException();
        }
        revision += puts.isEmpty() ? 0 : 1;
        for (PutRequest put : puts) {
            values.put(put.getKey().toStringUtf8(), stored(put, revision));
        }
        puts.stream().filter(put -> put.getLease() != 0 && !put.getValue().isEmpty()) // the term's put has no value
                .forEach(put -> countKey(put.getLease(), sentAt));
    }

    private static KeyValue stored(PutRequest put, long revision) {
        return KeyValue.newBuilder().setKey(put.getKey()).setValue(put.getValue()).setLease(put.getLease())
                .setModRevision(revision).build();
    }

    private void countKey(long lease, long sentAt) {
        long keys = keysOnLeases.merge(lease, 1L, Long::sum);
        mostKeysOnALease = Math.max(mostKeysOnALease, keys);
        shortestKeyLife = Math.min(shortestKeyLife, leases.get(lease).expiresAt - sentAt);
    }

    /** A read in a transaction sees the puts before it. */
    private RangeResponse range(RangeRequest request, List<PutRequest> puts) {
        for (PutRequest put : puts) {
            if (put.getKey().equals(request.getKey())) {
                return RangeResponse.newBuilder().addKvs(stored(put, revision + 1)).build();
            }
        }
        ByteString end = request.getRangeEnd().isEmpty() ? KeyRange.after(request.getKey()) : request.getRangeEnd();
        Map<String, KeyValue> found = values.subMap(request.getKey().toStringUtf8(), end.toStringUtf8());
        return RangeResponse.newBuilder().addAllKvs(found.values()).build();
    }

    long revision() {
        return revision;
    }

    void put(String key, String value) {
        PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value)).build();
        values.put(key, stored(put, ++revision));
    }

    /** Returns null if there is no such key. */
    String get(String key) {
        return values.containsKey(key) ? values.get(key).getValue().toStringUtf8() : null;
    }

    /** Returns a snapshot, which stays as it is until it is {@linkplain #restored restored}. */
    EtcdModel snapshot() {
        expire();
        return restored();
    }

    /** Returns a copy whose leases start anew, as in etcd. */
    EtcdModel restored() {
        EtcdModel copy = new EtcdModel(time);
        copy.values.putAll(values);
        copy.revision = revision;
        leases.forEach((id, lease) -> copy.startLease(id, lease.ttl));
        return copy;
    }

    /** Returns the largest total in a main slot and its extra slots; 0 if there is none. */
    long total(String mainSlot) throws IOException {
        String extraSlots = mainSlot.replaceFirst("\"$", "/");
        long total = 0;
        for (Map.Entry<String, KeyValue> slot : values.entrySet()) {
            if (slot.getKey().equals(mainSlot) || slot.getKey().startsWith(extraSlots)) {
                JsonNode value = Json.MAPPER.readTree(slot.getValue().getValue().toByteArray());
                total = Math.max(total, value.path("total").asLong(value.path("atLeast").longValue(0)));
            }
        }
        return total;
    }

    long shortestKeyLife() {
        return shortestKeyLife;
    }

    long mostKeysOnALease() {
        return mostKeysOnALease;
    }
}
