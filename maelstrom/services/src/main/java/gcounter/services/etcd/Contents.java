package gcounter.services.etcd;

import com.google.protobuf.ByteString;

/**
 * What a member of etcd holds. The store id shows whose data that is. Etcd's cluster id can't show that, because a
 * restore changes it and a wiped member may keep it. It only tells two copies of the data apart. Immutable.
 *
 * @param cluster the id of etcd's cluster
 * @param id      the value of {@link StorePolicy#idKey}; empty if there is none
 */
public record Contents(long cluster, ByteString id) {
    /** Stands for a member that has not answered yet, and for our store before there is one. */
    public static final Contents UNKNOWN = new Contents(0, ByteString.EMPTY);

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }

    public boolean hasId() {
        return !id.isEmpty();
    }

    @Override
    public String toString() {
        String store = hasId() ? "the store " + id.toStringUtf8() : "no store id";
        return store + " in etcd's cluster " + Long.toHexString(cluster);
    }
}
