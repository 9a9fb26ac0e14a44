package gcounter.services.etcd;

import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Members.Seen;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A name of etcd at one of its addresses, and what its responses have shown: whether it serves, how fast, and what.
 * It has a login of its own, so no member can hold up or spoil that of another. For the client's thread. Times are
 * nanoseconds.
 */
public final class Member {
    /** A slow etcd gets up to twice the time for a call. A node whose calls take longer still is not ready anyway. */
    private static final int MOST_TIMEOUTS = 2;
    /** A probe's round trip says nothing after so many times {@link EtcdOptions#timeout}. */
    private static final int FRESH_TIMEOUTS = 3;
    /** Bounds the log if the text of a failure varies, for example because a proxy puts the time into it. */
    private static final int MAX_REASONS = 8;

    /** What the last response has shown, the best first. */
    enum Health {
        SERVES,
        /** It refuses a probe, for example because of the password. Calls get the same refusal, with its reason. */
        REFUSES,
        UNKNOWN,
        FAILS
    }

    /** A replaced member of etcd has a new id at its old address. A clone has the same id at another address. */
    private record Holder(Contents store, long id) {}

    private final URI name;
    private final boolean isOnIpv6;
    private final String label;
    private final String etcdctl;
    private final MemberConnection connection;
    private final Login login;
    private final StorePolicy policy;
    private final LongSupplier clock;
    private final long freshNanos;
    private final Patience callPatience;
    private final Patience probePatience;
    /** Why probes have failed since its last answer. One fault may alternate between several reasons. */
    private final Set<String> reasons = new HashSet<>();
    /** Who has lacked a revision at this address. That lasts, because other writes may raise its revision again. */
    private final Set<Holder> behind = new HashSet<>();

    private Health health = Health.UNKNOWN;
    /** What the last probe has found. */
    private Contents contents = Contents.UNKNOWN;
    private long id;
    private long revision;
    /** Which store was ours when that probe was sent. */
    private Contents probedFor = Contents.UNKNOWN;
    /** How long the last call took, and whether it got an answer. */
    private long callNanos;
    private boolean wasAnswered = true;
    private long renewalFailedAt = Long.MIN_VALUE;
    private boolean isProbing;
    private long probedAt;
    /** Whether the latest probe measures a round trip, and not a handshake or a login. */
    private boolean isProbeTimed;
    private long roundTrip;
    private long roundTripExpiresAt;

    Member(URI name, InetAddress address, EtcdNetwork.Link link, EtcdOptions options, StorePolicy policy,
            LongSupplier clock) {
        this.name = name;
        this.policy = policy;
        isOnIpv6 = address instanceof Inet6Address;
        label = EtcdOptions.label(name, address);
        etcdctl = options.etcdctl(name);
        this.clock = clock;
        connection = new MemberConnection(link, options.timeout(), clock);
        login = new Login(connection, options);
        freshNanos = FRESH_TIMEOUTS * options.timeout().toNanos();
        callPatience = new Patience(options.timeout(), MOST_TIMEOUTS);
        probePatience = new Patience(options.timeout(), MOST_TIMEOUTS);
        roundTripExpiresAt = clock.getAsLong();
    }

    /** Makes a call as the user, and learns from its result. An answer that is not from this store is a failure. */
    <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Seen seen, Consumer<EtcdResult<A>> to) {
        long sentAt = clock.getAsLong();
        login.send(method, guard(request, seen.store()), callPatience, unchecked -> {
            EtcdResult<A> result = checkRevision(unchecked.expecting(seen.store(), policy), seen);
            if (MemberConnection.showsHealth(method)) {
                callNanos = clock.getAsLong() - sentAt;
                wasAnswered = result.answer() != null;
                learn(result, health);
            } else {
                onRenewal(result);
            }
            to.accept(result);
        });
    }

    @SuppressWarnings("unchecked") // Q is TxnRequest there
    private <Q> Q guard(Q request, Contents ours) {
        return request instanceof TxnRequest transaction ? (Q) policy.guard(transaction, ours) : request;
    }

    /** A member that still commits may be unable to forward a renewal to the leader. */
    @Safeguard("a failed renewal goes to another member")
    private void onRenewal(EtcdResult<?> result) {
        if (result.blamesTheMember()) {
            health = Health.FAILS;
            renewalFailedAt = clock.getAsLong();
        }
    }

    private <A> EtcdResult<A> checkRevision(EtcdResult<A> result, Seen seen) {
        boolean wentBack = result.answer() instanceof TxnResponse response && noteIfBehind(response.getHeader(), seen);
        return wentBack ? result.failure("it has lost revisions") : result;
    }

    /** Checks an answer from our store. A transaction is linearizable, so it shows all that was seen before it. */
    @Safeguard("a store that went back is not used")
    private boolean noteIfBehind(ResponseHeader header, Seen seen) {
        Holder holder = new Holder(seen.store(), header.getMemberId());
        if (header.getRevision() < seen.revision()) {
            behind.add(holder);
        }
        return behind.contains(holder);
    }

    /** Makes a call that says nothing about the member's health. */
    <Q, A> void inspect(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
        login.send(method, request, callPatience, to);
    }

    /** Reads the store id, unless a probe is in flight. The read is linearizable, so it needs a majority. */
    void probe(Seen seen, Consumer<EtcdResult<?>> to) {
        if (isProbing) {
            return;
        }
        TxnRequest probe = TxnRequest.newBuilder().addSuccess(EtcdCall.range(policy.idKey())).build();
        isProbing = true;
        probedAt = clock.getAsLong();
        isProbeTimed = connection.isReady() && !login.isDue();
        Consumer<EtcdResult<TxnResponse>> onResult = result -> {
            onProbed(result, seen);
            to.accept(result);
        };
        if (!login.isDue()) {
            login.send(KVGrpc.getTxnMethod(), probe, probePatience, onResult);
            return;
        }
        // A login may take long, so a member first has to show that it is there.
        connection.send(KVGrpc.getTxnMethod(), probe, new Metadata(), probePatience, anonymous -> {
            if (anonymous.blamesTheMember()) {
                onResult.accept(anonymous);
            } else {
                login.send(KVGrpc.getTxnMethod(), probe, probePatience, onResult);
            }
        });
    }

    private void onProbed(EtcdResult<TxnResponse> result, Seen seen) {
        isProbing = false;
        learn(result, Health.REFUSES);
        if (result.answer() == null) {
            return;
        }
        contents = new Contents(result.header().getClusterId(), EtcdCall.lastRead(result.answer()).getValue());
        id = result.header().getMemberId();
        revision = result.header().getRevision();
        probedFor = seen.store();
        if (contents.equals(probedFor)) {
            noteIfBehind(result.header(), seen);
        }
        if (isProbeTimed) {
            roundTrip = clock.getAsLong() - probedAt;
            roundTripExpiresAt = clock.getAsLong() + freshNanos;
        }
    }

    /** @param afterAnError its health if the result is an error that another member would give too */
    private void learn(EtcdResult<?> result, Health afterAnError) {
        if (result.answer() != null) {
            health = Health.SERVES;
            reasons.clear();
        } else {
            health = result.blamesTheMember() ? Health.FAILS : afterAnError;
        }
    }

    /** Records why a probe has failed. Returns false if the reason is known, or if there are too many. */
    boolean addReason(String reason) {
        return reasons.size() < MAX_REASONS && reasons.add(reason);
    }

    Health health() {
        return health;
    }

    /** Returns whether it answers, and its contents are known. */
    public boolean serves() {
        return health == Health.SERVES && contents.isKnown();
    }

    /** Returns whether it answers, and holds this store. */
    public boolean serves(Contents store) {
        return serves() && holds(store);
    }

    /** Returns whether its last probe has found this store, and it has never lacked a revision of that. */
    boolean holds(Contents store) {
        return contents.equals(store) && !behind.contains(new Holder(store, id));
    }

    public URI name() {
        return name;
    }

    public boolean isOnIpv6() {
        return isOnIpv6;
    }

    /** Returns etcd's id of the member, which is the same at all its addresses. */
    public long id() {
        return id;
    }

    public Contents contents() {
        return contents;
    }

    /** Returns the revision that its last probe has shown. */
    long revision() {
        return revision;
    }

    /** Returns whether that probe was sent while this store was ours. */
    public boolean wasProbedFor(Contents store) {
        return probedFor.equals(store);
    }

    /** Returns the start of a command line that reaches this member as the client does. */
    public String etcdctl() {
        return etcdctl;
    }

    /** Returns when the renewal of a lease has last failed here; the earliest time if none has. */
    long renewalFailedAt() {
        return renewalFailedAt;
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

    void reconnect() {
        connection.reconnect();
    }

    void close() {
        connection.close();
    }

    @Override
    public String toString() {
        return label;
    }
}
