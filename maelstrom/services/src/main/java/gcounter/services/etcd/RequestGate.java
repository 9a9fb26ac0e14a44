package gcounter.services.etcd;

import java.util.function.Consumer;

/**
 * Decides when an {@link EtcdService} may send a listing or a CAS with keys. A request that it holds back gets no
 * reply, so its sender repeats it. The defaults hold nothing back, and keep keys for ever. For the client's thread.
 */
public interface RequestGate {
    /**
     * The leases of a CAS with keys.
     *
     * @param ofKeys   expires its keys
     * @param required has to be alive, or etcd rejects the whole transaction
     */
    record Leases(long ofKeys, long required) {
        public static final Leases NONE = new Leases(Etcd.NO_LEASE, Etcd.NO_LEASE);
    }

    default boolean allowsListings() {
        return true;
    }

    /** @param send sends the CAS with so many keys; the gate calls it at once, later or never */
    default void admit(int keys, Consumer<Leases> send) {
        send.accept(Leases.NONE);
    }

    /** Etcd has rejected a CAS, because one of these leases has expired. */
    default void onExpired(Leases leases) {}
}
