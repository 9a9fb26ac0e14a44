package gcounter.daemon.store;

import com.google.common.primitives.Longs;
import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Contents;
import java.util.Objects;

/**
 * The name of a store, also between peers. A part is empty if the node does not know it. Immutable.
 *
 * @param etcd the id of etcd's cluster, as etcdctl prints it
 * @param id   the store id. An operator writes a random <em>stem</em>, and appends a <em>generation</em> after each
 *             restore, as in {@code 5f3a.2}
 */
public record StoreName(String etcd, String id) {
    public static final StoreName UNKNOWN = new StoreName("", "");

    static StoreName of(Contents store) {
        return store.hasId() ? new StoreName(Long.toHexString(store.cluster()), store.id().toStringUtf8()) : UNKNOWN;
    }

    /** Returns 0 if the id has none. */
    long generation() {
        String afterTheDot = id.replaceFirst("[^.]*\\.?", "");
        return Objects.requireNonNullElse(Longs.tryParse(afterTheDot), 0L);
    }

    private String stem() {
        return id.replaceFirst("\\..*", "");
    }

    /**
     * Returns whether an operator has declared that this store replaces the other. Within one cluster of etcd the
     * stem may differ, because the operator may overwrite a counter that was started there by mistake.
     */
    @Safeguard("a node leaves its store only for a later generation")
    boolean succeeds(StoreName other) {
        boolean isRelated = stem().equals(other.stem()) || etcd.equals(other.etcd);
        return isRelated && generation() > other.generation();
    }

    /** Returns the id with which the other store would succeed this one, also for the nodes that use it already. */
    String nextId(StoreName other) {
        return stem() + "." + (Math.max(generation(), other.generation()) + 1);
    }

    /** Returns whether a part that both know differs. */
    public boolean differsFrom(StoreName other) {
        return differ(etcd, other.etcd) || differ(id, other.id);
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
