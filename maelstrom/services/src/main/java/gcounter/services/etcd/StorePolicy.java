package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.Collection;

/**
 * Chooses the store that a client uses, if its members hold different {@link Contents}. The defaults take the first
 * store that answers, and never leave it. For the client's thread.
 */
public interface StorePolicy {
    /** Returns the key that each probe reads. Its value, if it has one, is the store id. */
    ByteString idKey();

    /**
     * Returns the store to use from now on: {@code ours}, or one that a member serves.
     *
     * @param members   in the order of the options
     * @param isWaiting whether a look-up or a probe that is in flight may still find a store
     */
    default Contents choose(Contents ours, Collection<Member> members, boolean isWaiting) {
        if (ours.isKnown() || isWaiting) {
            return ours;
        }
        return members.stream().filter(Member::serves).map(Member::contents).findFirst().orElse(ours);
    }

    /** Called before each probe. The returned task runs if our store answers that probe. */
    default Runnable beforeProbe(Contents ours, Collection<Member> members) {
        return () -> { };
    }

    /** Returns the transaction to send in place of this one. */
    default TxnRequest guard(TxnRequest transaction, Contents ours) {
        return transaction;
    }

    /** Returns whether the {@link #guard} has stopped a transaction, because it has reached another store. */
    default boolean wasStopped(TxnResponse answer, Contents ours) {
        return false;
    }
}
