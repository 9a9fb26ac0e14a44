package gcounter.services.etcd;

import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Watches how full etcd is, because etcd keeps every former value until it is compacted, and refuses to write once its
 * quota is full. The client's thread calls {@link #look}; any thread reads {@link #latest}.
 */
final class SizeWatch {
    private static final long FIRST = Duration.ofSeconds(5).toNanos();
    private static final long TURN = Duration.ofMinutes(1).toNanos();
    /** A warning comes when a tenth of the quota is full. With compaction, few clusters get there. */
    private static final int EARLY = 10;
    /** Etcd's default. */
    private static final long QUOTA = 2L << 30;
    /** {@code dbSizeQuota}, which etcd has sent since 3.6, and which the client's messages do not have. */
    private static final int QUOTA_FIELD = 12;
    private static final StatusRequest STATUS = StatusRequest.getDefaultInstance();

    private final EtcdClient client;
    private final LongSupplier clock;
    private final BiConsumer<String, String> log;
    private long next;
    private boolean refused;
    private volatile StoreSize latest = StoreSize.UNKNOWN;

    /**
     * @param clock nanoseconds
     * @param log   takes the warning: its kind, and a sentence
     */
    SizeWatch(EtcdClient client, LongSupplier clock, BiConsumer<String, String> log) {
        this.client = client;
        this.clock = clock;
        this.log = log;
        next = clock.getAsLong() + FIRST;
    }

    StoreSize latest() {
        return latest;
    }

    /** Asks etcd when the last answer is a minute old. Other calls report the failures that they share. */
    void look() {
        if (clock.getAsLong() - next < 0) {
            return;
        }
        next = clock.getAsLong() + TURN;
        client.inspect(MaintenanceGrpc.getStatusMethod(), STATUS, result -> {
            if (result.answer() != null) {
                refused = false;
                take(result.answer());
            } else if (result.isRefused() && !Login.hasFailed(result) && !refused) {
                refused = true;
                latest = StoreSize.UNKNOWN;
                log.accept("etcd status", "Etcd refuses to report its size (" + result.text() + "), so there will be "
                        + "no warning before its quota is full. Use an --etcd-user who may run etcdctl endpoint "
                        + "status, or watch etcd's own metrics.");
            }
        });
    }

    /** Etcd compares its quota with the size of its file, including the space that a compaction has freed. */
    private void take(StatusResponse status) {
        List<Long> quota = status.getUnknownFields().getField(QUOTA_FIELD).getVarintList();
        StoreSize size = new StoreSize(status.getDbSize(), quota.isEmpty() ? QUOTA : quota.get(0));
        latest = size;
        if (size.quota() > 0 && size.used() > size.quota() / EARLY) {
            log.accept("etcd size", "Etcd's data fills " + 100 * size.used() / size.quota() + " % of its quota ("
                    + (size.used() >> 20) + " of " + (size.quota() >> 20) + " MiB" + (quota.isEmpty()
                    ? " by default" : "") + "). When that is full, adds fail. Etcd keeps every former value until it "
                    + "is compacted: start it with --auto-compaction-mode periodic --auto-compaction-retention 1h. "
                    + "Only etcdctl defrag shrinks its file, by about "
                    + (size.used() - status.getDbSizeInUse() >> 20) + " MiB now.");
        }
    }
}
