package gcounter.daemon.store;

import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Etcd;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A time in which this process was never held up for long. It lasts as long as a short lease that each commit with
 * keys needs. So etcd's clock, which also expires the keys, notices a pause, a suspended machine or a stalled link.
 *
 * <p>A shorter break may hide a restore. A transaction can't compare etcd's cluster id, so a commit with keys would
 * succeed on the restored store, which may lack its keys. So after any break the process takes new {@link KeyLeases},
 * whose grant shows the cluster id first. For the client's thread, except for {@link #number}.
 */
public final class Term {
    /** The number from a lapse until the next term. */
    public static final int LAPSED = 0;
    /** Explains that time to a client. */
    public static final String WHILE_LAPSED = "this node was paused or cut off from etcd, and takes no adds with keys "
            + "until etcd grants it a lease (if that takes more than seconds, its log says why)";
    /** The lease's time to live. A shorter one would lapse when etcd's leader pauses briefly. */
    static final Duration LENGTH = Duration.ofSeconds(30);

    /**
     * How long the process has to run without a pause between two terms. That is longer than an add waits, and enough
     * to accept the connections that have waited meanwhile.
     */
    private static final Duration QUARANTINE = Duration.ofSeconds(5);
    /** A longer time without a {@link #tick} is a break. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Etcd client;
    private final LongConsumer onBreak;
    private final LongSupplier clock;
    private final InstantSource calendar;
    private final BiConsumer<String, String> log;
    private final Instant startedAt;
    private Instant ranAt;
    private long lease = Etcd.NO_LEASE;
    private long quarantinedAt;
    private boolean isCalling;
    private int terms = 1;
    private volatile int number = terms;

    /**
     * @param onBreak  gets the time of each lapse, pause of the process or failed renewal
     * @param clock    nanoseconds, as for the adds
     * @param calendar measures pauses and the wait for the first lease, because it runs while the machine is suspended
     */
    Term(Etcd client, LongConsumer onBreak, LongSupplier clock, InstantSource calendar,
            BiConsumer<String, String> log) {
        this.client = client;
        this.onBreak = onBreak;
        this.clock = clock;
        this.calendar = calendar;
        this.log = log;
        this.startedAt = calendar.instant();
        this.ranAt = startedAt;
    }

    /** Returns {@link Etcd#NO_LEASE} while there is none. */
    long lease() {
        return lease;
    }

    /** Counts the terms from 1 on, or returns {@link #LAPSED}. The first term begins with the process. Any thread. */
    int number() {
        return number;
    }

    /** Renews the lease, or asks for one. Once a second. */
    void tick() {
        noticePause();
        if (isCalling) {
            return;
        }
        if (lease != Etcd.NO_LEASE) {
            renew();
        } else if (isFirstLeaseLate()) {
            lapse("Etcd has granted this node no lease within 30 s of its start.");
        } else if (!isInQuarantine()) {
            requestLease();
        }
    }

    /** Call this before each commit with keys too, because that may come before the first tick after a pause. */
    void noticePause() {
        Instant now = calendar.instant();
        if (Duration.between(ranAt, now).compareTo(PAUSE) > 0) {
            noteBreak(clock.getAsLong());
            restartQuarantine();
        }
        ranAt = now;
    }

    /** Between two terms, the process has no lease whose expiry would show a pause. */
    @Safeguard("a pause between two terms starts the quarantine again")
    private void restartQuarantine() {
        quarantinedAt = clock.getAsLong();
    }

    private boolean isInQuarantine() {
        return number == LAPSED && clock.getAsLong() - quarantinedAt < QUARANTINE.toNanos();
    }

    @Safeguard("no keys go to a restored store unnoticed")
    private void noteBreak(long at) {
        onBreak.accept(at);
    }

    private void renew() {
        isCalling = true;
        LeaseKeepAliveRequest request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        long sentAt = clock.getAsLong();
        client.call(LeaseGrpc.getLeaseKeepAliveMethod(), request, result -> onRenewal(result.answer(), sentAt));
    }

    /** @param renewal null if the call has failed */
    private void onRenewal(LeaseKeepAliveResponse renewal, long sentAt) {
        isCalling = false;
        if (renewal == null) {
            noteBreak(sentAt);
        } else if (renewal.getTTL() <= 0) {
            lapse("This node was paused or cut off from etcd, or etcd was restored.");
        }
    }

    private void requestLease() {
        isCalling = true;
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(LENGTH.toSeconds()).build();
        client.call(LeaseGrpc.getLeaseGrantMethod(), request, result -> onGrant(result.answer()));
    }

    /** @param grant null if the call has failed */
    private void onGrant(LeaseGrantResponse grant) {
        isCalling = false;
        noticePause(); // the request may have waited in this process, and then its lease is new
        if (grant != null && !isFirstLeaseLate() && !isInQuarantine()) {
            lease = grant.getID();
            number = terms;
        }
    }

    /** Whether the process has run without a lease for so long that one would have expired. */
    private boolean isFirstLeaseLate() {
        return terms == 1 && calendar.instant().isAfter(startedAt.plus(LENGTH));
    }

    private void lapse(String why) {
        number = LAPSED;
        terms++;
        lease = Etcd.NO_LEASE;
        quarantinedAt = clock.getAsLong();
        onBreak.accept(quarantinedAt);
        log.accept("etcd term", why + " It refuses adds with keys for 5 s and until it has a lease, and then closes "
                + "each older connection that brings one.");
    }
}
