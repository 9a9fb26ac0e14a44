package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One resolved address of etcd, and what its responses have shown: whether it serves, how fast, and for which cluster.
 * It has a login of its own, so no member can hold up or spoil that of another. For the client's thread. Times are
 * nanoseconds.
 */
final class Member {
    /** The id of a cluster or a member before its first answer. */
    static final long UNKNOWN_ID = 0;

    /** A slow etcd gets up to twice the time for a call. A node whose calls take longer still is not ready anyway. */
    private static final int MOST_TIMEOUTS = 2;
    /** A probe's round trip says nothing after so many times {@link EtcdOptions#timeout}. */
    private static final int FRESH_TIMEOUTS = 3;

    /** What the last response has shown, the best first. */
    enum Health {
        SERVES,
        /** It refuses a probe, for example because of the password. Calls get the same refusal, with its reason. */
        REFUSES,
        UNKNOWN,
        FAILS
    }

    /** The ids in an answer. Two addresses of one process have the same. */
    record Identity(long cluster, long member) {}

    private final String label;
    private final MemberConnection connection;
    private final Login login;
    private final RangeRequest probe;
    private final LongSupplier clock;
    private final long freshNanos;
    private final Patience callPatience;
    private final Patience probePatience;

    private Health health = Health.UNKNOWN;
    private Identity identity = new Identity(UNKNOWN_ID, UNKNOWN_ID);
    private Identity firstIdentity;
    /** How long the last call took, and whether it got an answer. */
    private long callNanos;
    private boolean wasAnswered = true;
    private boolean isProbing;
    private long probedAt;
    /** Whether the latest probe measures a round trip, and not a handshake or a login. */
    private boolean isProbeTimed;
    private long roundTrip;
    private long roundTripExpiresAt;

    Member(String label, EtcdNetwork.Link link, EtcdOptions options, LongSupplier clock) {
        this.label = label;
        this.clock = clock;
        connection = new MemberConnection(link, options.timeout(), clock);
        login = new Login(connection, options);
        probe = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(options.prefix() + "probe")).build();
        freshNanos = FRESH_TIMEOUTS * options.timeout().toNanos();
        callPatience = new Patience(options.timeout(), MOST_TIMEOUTS);
        probePatience = new Patience(options.timeout(), MOST_TIMEOUTS);
        roundTripExpiresAt = clock.getAsLong();
    }

    /** Makes a call as the user, and learns from its result. */
    <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
        long sentAt = clock.getAsLong();
        login.send(method, request, callPatience, result -> {
            callNanos = clock.getAsLong() - sentAt;
            wasAnswered = result.answer() != null;
            learn(result, health);
            to.accept(result);
        });
    }

    /** Makes a call that says nothing about the member's health. */
    <Q, A> void inspect(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
        login.send(method, request, callPatience, to);
    }

    /** Reads a key that does not exist. The read is linearizable, so only a member that reaches a majority answers. */
    void probe(Consumer<EtcdResult<?>> to) {
        isProbing = true;
        probedAt = clock.getAsLong();
        isProbeTimed = connection.isReady() && !login.isDue();
        Consumer<EtcdResult<RangeResponse>> onResult = result -> {
            onProbed(result);
            to.accept(result);
        };
        if (!login.isDue()) {
            login.send(KVGrpc.getRangeMethod(), probe, probePatience, onResult);
            return;
        }
        // A login may take long, so a member first has to show that it is there.
        connection.send(KVGrpc.getRangeMethod(), probe, new Metadata(), probePatience, anonymous -> {
            if (anonymous.blamesTheMember()) {
                onResult.accept(anonymous);
            } else {
                login.send(KVGrpc.getRangeMethod(), probe, probePatience, onResult);
            }
        });
    }

    private void onProbed(EtcdResult<?> result) {
        isProbing = false;
        learn(result, Health.REFUSES);
        if (isProbeTimed && result.answer() != null) {
            roundTrip = clock.getAsLong() - probedAt;
            roundTripExpiresAt = clock.getAsLong() + freshNanos;
        }
    }

    /** @param afterAnError its health if the result is an error that another member would give too */
    private void learn(EtcdResult<?> result, Health afterAnError) {
        if (result.answer() == null) {
            health = result.blamesTheMember() ? Health.FAILS : afterAnError;
            return;
        }
        health = Health.SERVES;
        if (result.clusterId() != UNKNOWN_ID) {
            identity = new Identity(result.clusterId(), result.header().getMemberId());
            firstIdentity = Objects.requireNonNullElse(firstIdentity, identity);
        }
    }

    Health health() {
        return health;
    }

    /** Returns the cluster for which it has last answered. */
    long clusterId() {
        return identity.cluster;
    }

    Identity identity() {
        return identity;
    }

    boolean hasAnswered() {
        return firstIdentity != null;
    }

    /**
     * Returns the ids in its first answer, by which members are counted. After a restore the latest ids won't do: the
     * addresses of one process report their new ones at different times.
     */
    Identity firstIdentity() {
        return firstIdentity;
    }

    boolean isProbing() {
        return isProbing;
    }

    /** Returns whether its calls fail, or take longer than this. */
    boolean isInTrouble(long slowNanos) {
        return health != Health.SERVES || !wasAnswered || Math.max(callNanos, connection.silence()) > slowNanos;
    }

    boolean hasFreshRoundTrip(long now) {
        return now - roundTripExpiresAt < 0;
    }

    /** Returns the round trip of a recent probe, or the age of one in flight if that is more; 0 without either. */
    long delay(long now) {
        boolean isFresh = hasFreshRoundTrip(now);
        long pending = isProbing && (isProbeTimed || isFresh) ? now - probedAt : 0;
        return Math.max(isFresh ? roundTrip : 0, pending);
    }

    void close() {
        connection.close();
    }

    @Override
    public String toString() {
        return label;
    }
}
