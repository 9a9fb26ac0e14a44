package gcounter.services.etcd;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.security.SecureRandom;

/** The key that holds the store id, and the transactions that read and compare it. Immutable. */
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

    /**
     * Returns a command line that writes a random id unless there is one. It has no quotation marks or backslashes,
     * because the log would escape them.
     */
    String foundingCommand(String etcdctl) {
        String id = Long.toHexString(new SecureRandom().nextLong());
        return "{ echo 'version(`" + this + "`) = `0`'; echo; echo put " + this + " " + id + "; echo; echo; } | "
                + etcdctl + " txn";
    }

    /** Reads the answer to {@link #probe}. */
    static Contents contents(TxnResponse answer) {
        return new Contents(answer.getHeader().getClusterId(), lastRead(answer).getValue());
    }

    /**
     * Makes the id a condition of a transaction, which then reads the id if it fails. An enclosing transaction would be
     * simpler, but etcd sends nested reads through its log, and does not hold nested puts against its quota.
     */
    TxnRequest guard(TxnRequest transaction, Contents store) {
        boolean isOfATest = store.isKnown() && !store.hasId();
        Compare isOurs = isOfATest ? EtcdCall.absent(key) : EtcdCall.holds(key, store.id());
        TxnRequest.Builder guarded = transaction.toBuilder().addCompare(isOurs);
        for (RequestOp.Builder otherwise : guarded.getFailureBuilderList()) {
            if (otherwise.hasRequestTxn()) {
                otherwise.setRequestTxn(guard(otherwise.getRequestTxn(), store));
            }
        }
        return guarded.addFailure(EtcdCall.range(key)).build();
    }

    /** Returns whether a guarded transaction has changed nothing, because the member lacks the id. */
    static boolean wasStopped(TxnResponse answer, Contents store) {
        boolean isOurs = store.isKnown() && lastRead(answer).getValue().equals(store.id());
        return !answer.getSucceeded() && answer.getResponsesCount() > 0 && !isOurs;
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
