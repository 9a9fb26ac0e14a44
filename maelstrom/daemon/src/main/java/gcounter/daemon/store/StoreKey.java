package gcounter.daemon.store;

import com.google.protobuf.ByteString;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.EtcdCall;
import gcounter.services.etcd.EtcdOptions;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.security.SecureRandom;

/** The key that holds the store id, and the transactions that write and compare it. Immutable. */
record StoreKey(ByteString key) {
    /** @param prefix as {@link EtcdOptions#prefix} */
    static StoreKey under(String prefix) {
        return new StoreKey(ByteString.copyFromUtf8(prefix + "store-id"));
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

    /**
     * Makes the id a condition of a transaction, which then reads the id if it fails. An enclosing transaction would be
     * simpler, but etcd sends nested reads through its log, and does not hold nested puts against its quota.
     */
    TxnRequest guard(TxnRequest transaction, Contents store) {
        TxnRequest.Builder guarded = transaction.toBuilder().addCompare(EtcdCall.holds(key, store.id()));
        for (RequestOp.Builder otherwise : guarded.getFailureBuilderList()) {
            if (otherwise.hasRequestTxn()) {
                otherwise.setRequestTxn(guard(otherwise.getRequestTxn(), store));
            }
        }
        return guarded.addFailure(EtcdCall.range(key)).build();
    }

    /** Returns whether a guarded transaction has changed nothing, because the member lacks the id. */
    static boolean wasStopped(TxnResponse answer, Contents store) {
        boolean isOurs = store.isKnown() && EtcdCall.lastRead(answer).getValue().equals(store.id());
        return !answer.getSucceeded() && answer.getResponsesCount() > 0 && !isOurs;
    }

    @Override
    public String toString() {
        return key.toStringUtf8();
    }
}
