package gcounter.maelstrom.etcd;

import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Obtains the leases with which etcd expires the keys of adds. A lease takes the keys of one turn: a minute, or the
 * retention if that is shorter. It lives for the retention plus one turn, so its last key also gets the full retention.
 * Runs on the client's thread.
 *
 * <p>A lease also takes a limited number of keys, because etcd blocks while it deletes them: 0.2 s for 10,000 keys, and
 * 2.4 s for 200,000.
 */
final class KeyLeases {
    /** No lease. */
    static final long NONE = 0;
    private static final Duration TURN = Duration.ofMinutes(1);
    private static final int MOST_KEYS = 5000;

    private final EtcdClient client;
    private final Duration turn;
    private final LeaseGrantRequest request;
    private final LongSupplier clock;
    private final List<LongConsumer> waiting = new ArrayList<>();
    private long lease = NONE;
    /** When the lease was requested. Its life begins no earlier. */
    private long begun;
    private int keys;

    /** @param clock nanoseconds */
    KeyLeases(EtcdClient client, Duration retention, LongSupplier clock) {
        this.client = client;
        this.turn = retention.compareTo(TURN) < 0 ? retention : TURN;
        this.request = LeaseGrantRequest.newBuilder().setTTL(retention.plus(turn).toSeconds()).build();
        this.clock = clock;
    }

    /**
     * @param count how many keys are put
     * @param to    takes a lease for them, at once or later; {@link #NONE} if etcd grants none
     */
    void take(int count, LongConsumer to) {
        boolean fresh = clock.getAsLong() - begun < turn.toNanos() && keys < MOST_KEYS;
        keys += count;
        if (lease != NONE && fresh) {
            to.accept(lease);
            return;
        }
        waiting.add(to);
        if (waiting.size() == 1) {
            lease = NONE; // from here on, begun and keys describe the next lease
            begun = clock.getAsLong();
            keys = count;
            client.call(LeaseGrpc.getLeaseGrantMethod(), request, this::granted);
        }
    }

    /** If the reply was lost, the lease expires unused. */
    private void granted(EtcdResult<LeaseGrantResponse> result) {
        lease = result.answer() == null ? NONE : result.answer().getID();
        List<LongConsumer> served = List.copyOf(waiting);
        waiting.clear();
        served.forEach(to -> to.accept(lease));
    }

    /** Etcd does not know this lease any more. */
    void forget(long gone) {
        if (lease == gone) {
            lease = NONE;
        }
    }
}
