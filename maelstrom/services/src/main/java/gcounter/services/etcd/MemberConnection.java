package gcounter.services.etcd;

import gcounter.services.etcd.EtcdNetwork.Link.State;
import io.etcd.jetcd.api.LeaseGrpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The connection to a member: it gives each call a deadline, and replaces a connection that leads nowhere. A missed
 * deadline alone replaces nothing, because each late call would then discard the handshake for the next one. For the
 * client's thread. Times are nanoseconds.
 */
final class MemberConnection {
    // Both are multiples of the timeout, which is 1 s in the daemon.
    /** Longer than any call may take, so a slow member keeps its connection. */
    private static final double SILENCE = 2.5;
    /** Enough for TCP, TLS and HTTP/2 at a round trip of a second. */
    private static final double HANDSHAKE = 4;

    private final EtcdNetwork.Link link;
    private final Duration timeout;
    private final LongSupplier clock;
    private State state = State.CONNECTING;
    private long stateSince;
    /** Whether a call was sent after the last useful response, and when the first such call was. */
    private boolean isAwaited;
    private long awaitedSince;

    /** @param timeout as {@link EtcdOptions#timeout} */
    MemberConnection(EtcdNetwork.Link link, Duration timeout, LongSupplier clock) {
        this.link = link;
        this.timeout = timeout;
        this.clock = clock;
        this.stateSince = clock.getAsLong();
    }

    boolean isReady() {
        return link.state() == State.READY;
    }

    /** Returns for how long the member has owed a response that is not its own failure. */
    long silence() {
        return isAwaited ? clock.getAsLong() - awaitedSince : 0;
    }

    /** Returns whether the member has owed a response for longer than a slow one would. */
    boolean staysSilent() {
        return silence() > SILENCE * timeout.toNanos();
    }

    /**
     * Whether an answer shows that the member serves. The renewal of a lease does not: etcd answers it without its
     * disk, and even while it holds all other calls back for their token.
     */
    static boolean showsHealth(MethodDescriptor<?, ?> method) {
        return !method.equals(LeaseGrpc.getLeaseKeepAliveMethod());
    }

    /** Sends a call once. One that has to wait for a handshake gets more time. */
    <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Metadata headers, Patience patience,
            Consumer<EtcdResult<A>> to) {
        replaceIfStuck();
        long millis = patience.millis() + (state == State.READY ? 0 : timeout.toMillis());
        if (!showsHealth(method)) {
            link.call(method, request, headers, millis, to);
            return;
        }
        long sentAt = clock.getAsLong();
        if (!isAwaited) {
            isAwaited = true;
            awaitedSince = sentAt;
        }
        link.call(method, request, headers, millis, result -> {
            isAwaited &= result.blamesTheMember();
            if (result.showsSpeed()) {
                patience.sample(TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - sentAt));
            }
            to.accept(result);
        });
    }

    private void replaceIfStuck() {
        long now = clock.getAsLong();
        State current = link.state();
        if (current != state) {
            state = current;
            stateSince = now;
        }
        boolean isStuck = switch (state) {
            case READY -> Math.min(silence(), now - stateSince) > SILENCE * timeout.toNanos();
            case CONNECTING -> now - stateSince > HANDSHAKE * timeout.toNanos();
            case FAILED -> true; // gRPC itself would wait for up to two minutes
        };
        if (isStuck) {
            replace();
        }
    }

    /** Lets further calls use a new connection, unless they wait for one already. Calls in flight go on. */
    void reconnect() {
        if (isReady()) {
            replace();
        }
    }

    private void replace() {
        link.reconnect();
        state = State.CONNECTING;
        stateSince = clock.getAsLong();
    }

    void close() {
        link.close();
    }
}
