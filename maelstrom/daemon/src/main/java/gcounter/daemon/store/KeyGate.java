package gcounter.daemon.store;

import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.RequestGate;
import java.util.function.Consumer;

/**
 * Lets a commit with keys go to etcd only in a {@link Term}, while the {@link Recovery} finds the store open, and with
 * a lease from {@link KeyLeases}. For the client's thread.
 */
record KeyGate(Term term, Recovery recovery, KeyLeases leases) implements RequestGate {
    @Override
    public boolean allowsListings() {
        return recovery.allowsListings();
    }

    @Override
    public void admit(int keys, Consumer<Leases> send) {
        if (!isOpen()) {
            return;
        }
        long termLease = term.lease(); // a commit that waits for a grant must not pass in a later term
        term.noticePause();
        leases.take(keys, lease -> {
            if (lease != Etcd.NO_LEASE && isOpen()) {
                send.accept(new Leases(lease, termLease));
            }
        });
    }

    private boolean isOpen() {
        return term.lease() != Etcd.NO_LEASE && recovery.takesKeys();
    }

    /** The repeated commit gets a new lease. */
    @Override
    public void onExpired(Leases expired) {
        leases.forget(expired.ofKeys());
    }
}
