package gcounter.services.etcd;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import gcounter.node.safeguard.Safeguard;
import java.util.Objects;

/**
 * What a member of etcd holds. The store id shows whose data that is. Etcd's cluster id can't show that, because a
 * restore changes it and a wiped member may keep it. It only tells two copies of the data apart. Immutable.
 *
 * @param cluster the id of etcd's cluster
 * @param id      the store id; empty if there is none. An operator writes a random <em>stem</em>, and appends a
 *                <em>generation</em> after each restore, as in {@code 5f3a.2}
 */
record Contents(long cluster, ByteString id) {
    /** Stands for a member that has not answered yet, and for our store before there is one. */
    static final Contents UNKNOWN = new Contents(0, ByteString.EMPTY);

    boolean isKnown() {
        return !equals(UNKNOWN);
    }

    boolean hasId() {
        return !id.isEmpty();
    }

    /** Returns 0 if the id has none. */
    long generation() {
        String afterTheDot = id.toStringUtf8().replaceFirst("[^.]*\\.?", "");
        return Objects.requireNonNullElse(Longs.tryParse(afterTheDot), 0L);
    }

    private String stem() {
        return id.toStringUtf8().replaceFirst("\\..*", "");
    }

    /**
     * Returns whether an operator has declared that these contents replace that store. Within one cluster of etcd the
     * stem may differ, because the operator may overwrite a counter that was started there by mistake.
     */
    @Safeguard("a node leaves its store only for a later generation")
    boolean succeeds(Contents store) {
        boolean isRelated = stem().equals(store.stem()) || cluster == store.cluster;
        return isRelated && generation() > store.generation();
    }

    /** Returns the id with which those contents would succeed these, also for the nodes that use them already. */
    String nextId(Contents other) {
        return stem() + "." + (Math.max(generation(), other.generation()) + 1);
    }

    StoreName name() {
        return hasId() ? new StoreName(Long.toHexString(cluster), id.toStringUtf8()) : StoreName.UNKNOWN;
    }

    @Override
    public String toString() {
        String store = hasId() ? "the store " + id.toStringUtf8() : "no store id";
        return store + " in etcd's cluster " + Long.toHexString(cluster);
    }
}
