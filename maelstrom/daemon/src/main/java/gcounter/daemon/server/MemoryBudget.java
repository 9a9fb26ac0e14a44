package gcounter.daemon.server;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the memory that all connections hold together: unread replies, incomplete requests, headers and streams. Each
 * connection charges them to its {@link MemoryAccount}. Any thread.
 *
 * <p>While the budget is exhausted, no connection is read. Usually that ends at once, because the event loops write
 * their queued replies. If it lasts, the slowest clients are disconnected until a quarter of the budget is free. Only
 * connections that hold at least the average are candidates, so a client that is merely idle stays. The slowest client
 * is the one whose last complete request is the oldest. The open requests of a disconnected client are in doubt.
 */
final class MemoryBudget {
    /** How long the budget may stay exhausted before clients are disconnected. */
    static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Comparator<Candidate> SLOWEST_FIRST = Comparator.comparingInt(Candidate::silentSeconds)
            .thenComparingLong(Candidate::bytes).reversed();

    private final long limit;
    private final LongSupplier clock;
    private final AtomicLong used = new AtomicLong();
    private final Set<MemoryAccount> accounts = ConcurrentHashMap.newKeySet();
    private volatile long exhaustedAt;

    /** The connection behind an account. Any thread. */
    interface Holder {
        /** Seconds since its last complete request. They grow for a slow reader, because it is not read either. */
        int silentSeconds();

        /** Closes the connection soon, and drops its unread replies. */
        void evict(long heldBytes);
    }

    /** An account with a copy of its figures, which must not change during a sort. */
    private record Candidate(MemoryAccount account, int silentSeconds, long bytes) {
    }

    /**
     * @param limit bytes
     * @param clock nanoseconds
     */
    MemoryBudget(long limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
    }

    MemoryAccount open(Holder holder) {
        MemoryAccount account = new MemoryAccount(this, holder);
        accounts.add(account);
        return account;
    }

    void close(MemoryAccount account, long heldBytes) {
        accounts.remove(account);
        charge(-heldBytes);
    }

    /** @param bytes negative for a refund */
    void charge(long bytes) {
        long before = used.getAndAdd(bytes);
        if (before <= limit && before + bytes > limit) {
            exhaustedAt = clock.getAsLong(); // a thread that still sees the old time only evicts a little early
        }
    }

    long used() {
        return used.get();
    }

    long limit() {
        return limit;
    }

    /** Returns whether there is room. Evicts the slowest clients if there has been none for a while. */
    boolean enforce() {
        if (used.get() <= limit) {
            return true;
        }
        long now = clock.getAsLong();
        if (now - exhaustedAt >= GRACE_NANOS) {
            exhaustedAt = now;
            evictSlowest();
        }
        return false;
    }

    private synchronized void evictSlowest() {
        List<Candidate> candidates = accounts.stream().filter(account -> !account.isEvicted())
                .map(account -> new Candidate(account, account.silentSeconds(), account.held()))
                .sorted(SLOWEST_FIRST).toList();
        long remaining = candidates.stream().mapToLong(Candidate::bytes).sum();
        long average = remaining / Math.max(1, candidates.size());
        for (Candidate candidate : candidates) {
            if (remaining > limit - limit / 4 && candidate.bytes() >= average) {
                remaining -= candidate.bytes();
                candidate.account().evict();
            }
        }
    }
}
