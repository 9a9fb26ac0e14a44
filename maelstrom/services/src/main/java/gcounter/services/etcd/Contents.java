package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;

/**
 * What a probe has found at a member of etcd. Immutable.
 *
 * @param cluster    the id of etcd's cluster
 * @param id         the store id
 * @param idRevision the revision at which the id was written, or 0 if there is none. So an operator who writes the
 *                   same id again makes new contents, which no node has ruled out yet
 * @param hasSlots   whether a node has stored a total there
 */
record Contents(long cluster, ByteString id, long idRevision, boolean hasSlots) {
    /** Stands for a member that has not answered yet, and for our store before there is one. */
    static final Contents UNKNOWN = empty(0);

    /** Begins the id of a store that had slots before it had an id, so that its early snapshots have none. */
    private static final ByteString UPGRADED = ByteString.copyFromUtf8("upgraded-");

    static Contents empty(long cluster) {
        return new Contents(cluster, ByteString.EMPTY, 0, false);
    }

    boolean hasId() {
        return idRevision != 0;
    }

    boolean isEmpty() {
        return !hasId() && !hasSlots;
    }

    boolean hasIdOf(Contents other) {
        return hasId() && other.hasId() && id.equals(other.id);
    }

    /** Returns whether this is that store, or may be a snapshot of it. */
    boolean isCopyOf(Contents store) {
        boolean mayBeEarlySnapshot = hasSlots && !hasId() && store.id.startsWith(UPGRADED);
        return equals(store) || hasIdOf(store) || mayBeEarlySnapshot;
    }

    /** Returns a new id for these contents. */
    ByteString newId() {
        ByteString random = ByteString.copyFromUtf8(Long.toHexString(new SecureRandom().nextLong()));
        return hasSlots ? UPGRADED.concat(random) : random;
    }

    @Override
    public String toString() {
        String store = hasId() ? "the store " + id.toStringUtf8() : "no store id";
        return store + " in etcd's cluster " + Long.toHexString(cluster);
    }
}
