package gcounter.services.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A fake member of etcd that gives scripted responses, and records the requests. */
public final class FakeMember implements Closeable {
    /** No answer, on a connection that stays. */
    static final Object NEVER = "never";

    /** The answer to the client's probes. */
    private static final TxnResponse PROBED = TxnResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setClusterId(1)).build();

    private final String name;
    private final List<String> asked;
    private final Queue<Object> answers;
    private final Server server;
    private long leases;
    /** As in etcd 3.5.28 and later, when authentication is on. */
    volatile boolean statusNeedsLogin;
    /** Whether it acts as if behind a proxy that buffers requests, and not behind etcd's own. */
    volatile boolean buffersStreams;
    /** Its error for a Status call; null for none. */
    volatile Status statusError;
    final AtomicInteger statusCalls = new AtomicInteger();
    /** What it says of itself. */
    volatile StatusResponse status = StatusResponse.getDefaultInstance();

    /**
     * @param number  its name is m and this
     * @param asked   takes what it is asked
     * @param answers what transactions come to, one after the other: an answer, or the status that they fail with
     */
    public FakeMember(int number, List<String> asked, Object... answers) throws IOException {
        this.name = "m" + number + " ";
        this.asked = asked;
        this.answers = new ConcurrentLinkedQueue<>(List.of(answers));
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor().addService(new Transactions()).addService(new Logins()).addService(new Leases())
                .addService(ServerInterceptors.intercept(new Sizes(), new TokenCheck())).build().start();
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getPort() + "/");
    }

    private final class Transactions extends KVGrpc.KVImplBase {
        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> to) {
            if (request.getSuccess(0).getRequestRange().getKey().toStringUtf8().endsWith("/probe")) {
                answer(PROBED, to);
                return;
            }
            asked.add(name + kind(request));
            Object answer = answers.poll();
            if (answer instanceof TxnResponse response) {
                answer(response, to);
            } else if (answer instanceof Status status) {
                to.onError(status.asRuntimeException());
            }
        }

        private static String kind(TxnRequest request) {
            if (request.getCompareCount() > 0) {
                return "cas";
            }
            return request.getSuccess(0).hasRequestPut() ? "write" : "read";
        }
    }

    private final class Logins extends AuthGrpc.AuthImplBase {
        @Override
        public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> to) {
            asked.add(name + "login of " + request.getName());
            answer(AuthenticateResponse.newBuilder().setToken("token").build(), to);
        }
    }

    private final class Leases extends LeaseGrpc.LeaseImplBase {
        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> to) {
            asked.add(name + "lease of " + request.getTTL() + " s");
            answer(LeaseGrantResponse.newBuilder().setID(++leases).build(), to);
        }

        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> to) {
            return new Renewal(to);
        }
    }

    private final class Renewal implements StreamObserver<LeaseKeepAliveRequest> {
        private final StreamObserver<LeaseKeepAliveResponse> to;
        private boolean hasEnded;

        Renewal(StreamObserver<LeaseKeepAliveResponse> to) {
            this.to = to;
        }

        @Override
        public void onNext(LeaseKeepAliveRequest request) {
            if (!buffersStreams) {
                CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(this::respond);
            }
        }

        private synchronized void respond() {
            if (!hasEnded) {
                to.onNext(LeaseKeepAliveResponse.newBuilder().setTTL(30).build());
            }
        }

        @Override
        public synchronized void onCompleted() {
            if (buffersStreams) {
                respond();
            }
            hasEnded = true;
            to.onCompleted();
        }

        @Override
        public synchronized void onError(Throwable cause) {
            hasEnded = true;
        }
    }

    private final class Sizes extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> to) {
            answer(status, to);
        }
    }

    private final class TokenCheck implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
                ServerCallHandler<Q, A> next) {
            statusCalls.incrementAndGet();
            Status error = !statusNeedsLogin || headers.keys().contains("token") ? statusError
                    : Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty");
            if (error == null) {
                return next.startCall(call, headers);
            }
            call.close(error, new Metadata());
            return new ServerCall.Listener<>() { };
        }
    }

    private static <A> void answer(A answer, StreamObserver<A> to) {
        to.onNext(answer);
        to.onCompleted();
    }

    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
