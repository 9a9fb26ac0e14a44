package gcounter.services.etcd;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.services.etcd.EtcdError.Action;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import java.io.Closeable;
import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Asks etcd's members over gRPC, one at a time, and delivers their answers. {@link EtcdError} says what follows from a
 * failure. A call that may have been carried out is never repeated here. A member that did not answer is asked again
 * only after the others have failed as well. One thread calls and drains.
 *
 * <p>It chooses the member itself, because gRPC's policies see only connections. If a member is connected but silent or
 * without a leader, {@code pick_first} stays with it, and {@code round_robin} keeps giving it a share of the calls.
 */
final class EtcdClient implements Etcd, Closeable {
    /** Silenced, because the result of a call reports the same failures without stack traces. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");
    private static final int CONNECT_MILLIS = 1000;
    /** A slow etcd gets up to twice the time for a call. A node whose calls take longer still is not ready anyway. */
    private static final int MOST_TIMEOUTS = 2;

    static {
        GRPC.setLevel(Level.OFF);
    }

    private final EtcdOptions options;
    private final Runnable waker;
    private final BiConsumer<String, String> log;
    private final BlockingQueue<Runnable> arrived = new LinkedBlockingQueue<>();
    private final List<ManagedChannel> members;
    private final Login login;
    private final Patience patience;
    /** Which member is asked next. */
    private int current;

    /**
     * @param waker wakes the thread that drains
     * @param log   receives the kind and the text of each log line
     * @throws IllegalArgumentException when a file of TLS is invalid; the message is a clause that names it
     */
    EtcdClient(EtcdOptions options, Runnable waker, BiConsumer<String, String> log) {
        this.options = options;
        this.waker = waker;
        this.log = log;
        SslContext tls = options.members().stream().anyMatch(EtcdOptions::isTls) ? options.tls(log) : null;
        members = options.members().stream().map(member -> channel(member, tls)).toList();
        login = new Login(this, options);
        patience = new Patience(options.timeout(), MOST_TIMEOUTS);
    }

    private static ManagedChannel channel(URI member, SslContext tls) {
        NettyChannelBuilder builder = MemberNames.channel(EtcdOptions.address(member))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS).disableRetry().directExecutor();
        return (EtcdOptions.isTls(member) ? builder.sslContext(tls) : builder.usePlaintext()).build();
    }

    /** @param to receives the result, in {@link #drain} */
    @Override
    public <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
        call(method, request, members.size(), to);
    }

    /** @param attempts how many members may be tried */
    private <Q, A> void call(MethodDescriptor<Q, A> method, Q request, int attempts, Consumer<EtcdResult<A>> to) {
        sendAsUser(method, request, true, to, result -> {
            if (result.answer() == null) {
                note(result);
                if (result.then() == Action.NEXT_MEMBER && !result.isInDoubt() && attempts > 1) {
                    call(method, request, attempts - 1, to);
                    return;
                }
            }
            to.accept(result);
        });
    }

    /**
     * Asks the current member with the user's token, and logs in first if necessary.
     *
     * @param renew          whether a refused call may be repeated with a new token
     * @param onLoginFailure receives a failed login in place of the result; the failure is logged already
     */
    <Q, A> void sendAsUser(MethodDescriptor<Q, A> method, Q request, boolean renew,
            Consumer<EtcdResult<A>> onLoginFailure, Consumer<EtcdResult<A>> to) {
        if (login.isDue()) {
            login.start(failure -> {
                if (failure == null) {
                    sendAsUser(method, request, renew, onLoginFailure, to);
                } else {
                    onLoginFailure.accept(new EtcdResult<>(failure.member(), null, failure.status(), failure.isSent()));
                }
            });
            return;
        }
        Metadata headers = login.headers();
        send(method, request, headers, patience, result -> {
            if (renew && login.mayHelp(result, headers)) {
                login.refused(headers);
                sendAsUser(method, request, false, onLoginFailure, to);
            } else {
                to.accept(result);
            }
        });
    }

    /** Asks the current member once. */
    <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Metadata headers, Patience limit,
            Consumer<EtcdResult<A>> to) {
        URI asked = options.members().get(current);
        ManagedChannel member = members.get(current);
        long sentAt = System.nanoTime();
        long millis = limit.millis() + (member.getState(false) == ConnectivityState.READY ? 0 : CONNECT_MILLIS);
        ClientCall<Q, A> call = MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method,
                CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS), member);
        ListenableFuture<A> future = ClientCalls.futureUnaryCall(call, request);
        future.addListener(() -> {
            A answer = null;
            Status status = Status.OK;
            try {
                answer = Futures.getDone(future);
            } catch (ExecutionException e) {
                status = Status.fromThrowable(e);
            }
            EtcdResult<A> result = new EtcdResult<>(asked, answer, status,
                    call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) != null);
            long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentAt);
            arrived.add(() -> {
                if (result.showsSpeed()) {
                    limit.sample(tookMillis);
                }
                to.accept(result);
            });
            waker.run();
        }, Runnable::run);
    }

    /** Logs a failure, and decides which member is asked from now on. */
    void note(EtcdResult<?> failure) {
        log.accept("etcd " + failure.member() + failure.text(), failure.sentence());
        int asked = options.members().indexOf(failure.member());
        if (failure.then() == Action.NEXT_MEMBER) {
            members.get(asked).enterIdle(); // the connection may be dead, so the next call opens a new one
            if (asked == current) {
                current = (current + 1) % members.size();
            }
        }
    }

    /** Delivers the results that have arrived. */
    void drain() {
        for (Runnable result = arrived.poll(); result != null; result = arrived.poll()) {
            result.run();
        }
    }

    /** Asks one member after the other until one succeeds, and returns the last result. Blocks. */
    <Q, A> EtcdResult<A> ask(MethodDescriptor<Q, A> method, Q request) {
        AtomicReference<EtcdResult<A>> last = new AtomicReference<>();
        for (int i = 0; i < members.size() && (i == 0 || last.get().answer() == null); i++) {
            last.set(null);
            call(method, request, 1, last::set);
            while (last.get() == null) {
                Uninterruptibles.takeUninterruptibly(arrived).run();
            }
        }
        return last.get();
    }

    /** Calls in flight fail. */
    @Override
    public void close() {
        members.forEach(ManagedChannel::shutdownNow);
    }
}
