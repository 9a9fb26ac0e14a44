package gcounter.daemon.store;

import gcounter.services.etcd.Etcd;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Obtains the leases with which etcd expires the keys of adds. A lease lives somewhat longer than the retention, and
 * takes keys only while it will keep them for the whole retention. The next one is requested when it is half used, so
 * a busy node does not wait for a grant. Runs on the client's thread.
 *
 * <p>Etcd stores a key as {@code CLUSTER/keys/KEY}, and deletes it when its lease expires. So a key outlives the
 * retention by up to three and a half minutes. It may live longer still, because an election in etcd renews all leases.
 */
final class KeyLeases {
    /**
     * The most keys on a lease. For each put, etcd checks the user's permission for every key that is on the lease
     * already (since 3.4.44, 3.5.30 and 3.6.11). It also blocks while it deletes the keys of a lease.
     */
    static final int MAX_KEYS = 200;

    /** A lease outlives the retention by as much again, within these bounds. */
    private static final long MIN_EXTRA_SECONDS = 10;
    private static final long MAX_EXTRA_SECONDS = 60;
    /** The part of that time that is kept for the last transaction. An add waits no longer for its answer. */
    private static final long TRANSACTION_SECONDS = 5;
    /**
     * A delay that is shorter than a {@link Term} goes unnoticed. There may be three: before the first attempt's key is
     * stored, before a repeat is read, and before that repeat is committed.
     */
    private static final long UNNOTICED_SECONDS = 3 * Term.LENGTH.toSeconds();
    /**
     * Each lease lives for a random time longer: up to a third of the retention, and at most this. An election restarts
     * all leases, and etcd would stall if it had to delete all keys at once.
     */
    private static final long MAX_SPREAD_SECONDS = 60;

    private final Etcd client;
    private final long leastSeconds;
    private final long spreadSeconds;
    private final RandomGenerator random;
    /** For how long a lease takes keys. */
    private final long windowNanos;
    private final LongSupplier clock;
    /** The lease in use, and the next one if it has been granted. */
    private final Queue<Lease> leases = new ArrayDeque<>();
    private final Queue<Waiter> waiting = new ArrayDeque<>();
    private boolean granting;

    private record Waiter(int keys, LongConsumer to) {
    }

    /** @param clock nanoseconds */
    KeyLeases(Etcd client, Duration retention, LongSupplier clock, RandomGenerator random) {
        long extra = Math.clamp(retention.toSeconds(), MIN_EXTRA_SECONDS, MAX_EXTRA_SECONDS);
        this.client = client;
        this.leastSeconds = retention.toSeconds() + extra + UNNOTICED_SECONDS;
        this.spreadSeconds = Math.min(retention.toSeconds() / 3, MAX_SPREAD_SECONDS);
        this.random = random;
        this.windowNanos = TimeUnit.SECONDS.toNanos(extra - TRANSACTION_SECONDS);
        this.clock = clock;
    }

    /**
     * @param count how many keys are put
     * @param to    takes a lease for them, at once or later; {@link Etcd#NO_LEASE} if etcd grants none
     */
    void take(int count, LongConsumer to) {
        waiting.add(new Waiter(count, to));
        serve();
    }

    /** Etcd does not know this lease any more. */
    void forget(long gone) {
        leases.removeIf(lease -> lease.id == gone);
    }

    /** The leases up to this time may be older than the clock shows, or belong to a store that has been replaced. */
    void forgetUpTo(long time) {
        leases.removeIf(lease -> time - lease.requestedAt >= 0);
    }

    /** Returns the least time to live of a lease. No attempt at an add arrives later than that after the first. */
    Duration life() {
        return Duration.ofSeconds(leastSeconds);
    }

    private void serve() {
        while (!waiting.isEmpty() && !leases.isEmpty()) {
            Lease lease = leases.element();
            if (lease.isFresh() && lease.hasRoom(waiting.element().keys)) {
                Waiter waiter = waiting.remove();
                lease.keys += waiter.keys;
                waiter.to.accept(lease.id);
            } else {
                leases.remove();
            }
        }
        if (!granting && needsAnother()) {
            granting = true;
            long requestedAt = clock.getAsLong();
            long seconds = leastSeconds + random.nextLong(spreadSeconds + 1);
            LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
            client.call(LeaseGrpc.getLeaseGrantMethod(), request, result -> onGrant(result.answer(), requestedAt));
        }
    }

    private boolean needsAnother() {
        return leases.isEmpty() || leases.size() == 1 && leases.element().isHalfUsed();
    }

    /**
     * A grant that has failed or took too long is not repeated here. The node sends its commit again, and backs off.
     *
     * @param grant null if the call has failed; if only its reply was lost, the lease expires unused
     */
    private void onGrant(LeaseGrantResponse grant, long requestedAt) {
        granting = false;
        Lease lease = grant == null ? null : new Lease(grant.getID(), requestedAt);
        if (lease == null || !lease.isFresh()) {
            waiting.forEach(waiter -> waiter.to.accept(Etcd.NO_LEASE));
            waiting.clear();
            return;
        }
        leases.add(lease);
        if (!waiting.isEmpty()) {
            serve();
        }
    }

    private final class Lease {
        private final long id;
        /** Its life in etcd began no earlier. */
        private final long requestedAt;
        private int keys;

        Lease(long id, long requestedAt) {
            this.id = id;
            this.requestedAt = requestedAt;
        }

        boolean isFresh() {
            return clock.getAsLong() - requestedAt < windowNanos;
        }

        /** An empty lease takes any transaction, so that none waits without end. */
        boolean hasRoom(int count) {
            return keys == 0 || keys + count <= MAX_KEYS;
        }

        boolean isHalfUsed() {
            return keys >= MAX_KEYS / 2 || clock.getAsLong() - requestedAt >= windowNanos / 2;
        }
    }
}
