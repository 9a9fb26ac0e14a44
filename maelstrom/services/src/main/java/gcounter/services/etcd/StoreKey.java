package gcounter.services.etcd;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;

/** The key that holds the store id, and the transactions that read, create and compare it. Immutable. */
final class StoreKey {
    private final ByteString key;
    private final TxnRequest probe;

    /** @param prefix as {@link EtcdOptions#prefix} */
    StoreKey(String prefix) {
        key = ByteString.copyFromUtf8(prefix + "store-id");
        probe = TxnRequest.newBuilder().addSuccess(EtcdCall.range(key)).build();
    }

    /** Reads a member's contents. The read is linearizable, so only a member that reaches a majority answers. */
    TxnRequest probe() {
        return probe;
    }

    /** Writes the id unless there is one, and then reads what a probe reads. */
    TxnRequest create(ByteString id) {
        return TxnRequest.newBuilder().addCompare(EtcdCall.absent(key))
                .addSuccess(EtcdCall.put(key, id, KeyLeases.NONE))
                .addAllSuccess(probe.getSuccessList()).addAllFailure(probe.getSuccessList()).build();
    }

    /** Reads the answer to {@link #probe} or {@link #create}. */
    static Contents contents(TxnResponse answer) {
        return new Contents(answer.getHeader().getClusterId(), lastRead(answer).getValue());
    }

    /**
     * Makes the id a condition of a transaction, which then reads the id if it fails. An enclosing transaction would be
     * simpler, but etcd sends nested reads through its log, and does not hold nested puts against its quota.
     */
    TxnRequest guard(TxnRequest transaction, ByteString id) {
        TxnRequest.Builder guarded = transaction.toBuilder().addCompare(EtcdCall.holds(key, id));
        for (RequestOp.Builder otherwise : guarded.getFailureBuilderList()) {
            if (otherwise.hasRequestTxn()) {
                otherwise.setRequestTxn(guard(otherwise.getRequestTxn(), id));
            }
        }
        return guarded.addFailure(EtcdCall.range(key)).build();
    }

    /** Returns whether a guarded transaction has changed nothing, because the member lacks the id. */
    static boolean wasStopped(TxnResponse answer, ByteString id) {
        KeyValue found = lastRead(answer);
        boolean hasId = found.getModRevision() != 0 && found.getValue().equals(id);
        return !answer.getSucceeded() && answer.getResponsesCount() > 0 && !hasId;
    }

    /** Returns what a transaction's last operation has read; the default instance if that is nothing. */
    static KeyValue lastRead(TxnResponse answer) {
        ResponseOp last = Iterables.getLast(answer.getResponsesList(), ResponseOp.getDefaultInstance());
        return Iterables.getFirst(last.getResponseRange().getKvsList(), KeyValue.getDefaultInstance());
    }

    @Override
    public String toString() {
        return key.toStringUtf8();
    }
}
