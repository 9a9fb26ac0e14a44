package gcounter.daemon.store;

import com.google.common.net.InetAddresses;
import com.google.protobuf.Message;
import gcounter.services.etcd.EtcdNetwork;
import gcounter.services.etcd.EtcdResult;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Members of etcd behind links, on a fake clock. A connection takes round trips, and is lost with its handshake.
 * Times are milliseconds.
 */
final class SimulatedMembers implements EtcdNetwork {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final int HASH_MILLIS = 100;

    private final Timeline time;
    private final Random random;
    private final Executor client;
    private final Map<String, List<Server>> hosts;

    /** A cluster of etcd. Its members share its data. */
    record Cluster(long id, EtcdModel data) {}

    /** A member at an address, with the link to it. Tests change its fields. */
    static final class Server {
        InetAddress address;
        Cluster cluster;
        long id;
        int roundTrip;
        /** TCP and HTTP/2 take two; TLS takes two more. */
        int handshakeTrips = 2;
        /** The time that a look-up of its name takes at least. */
        int lookUp;
        boolean needsLogin;
        /** A proxy gives each error the code UNKNOWN. */
        boolean isProxied;
        boolean isDead;
        /** The error of a connection that can't be made. */
        String connectError = "nothing listens there";
        /** Its name no longer has its address. */
        boolean isUnlisted;
        boolean rejectsThePassword;
        /** It never answers a call with a token from an earlier life, as after a restore. */
        boolean holdsOldTokensBack;
        boolean isLearner;
        /** It commits, but can't forward the renewal of a lease to the leader. */
        boolean losesRenewals;
        /** If it is a TCP balancer: the members that get its connections in turn. */
        final Queue<Server> balanced = new ArrayDeque<>();
        /** It accepts connections, but answers only after its pause. */
        boolean isPaused;
        /** Packets to it vanish, and the connections that lose one stay silent for ever. */
        boolean isCutOff;
        /** Grows with each start, which ends all connections and tokens. */
        int life;
        /** How many of the test's transactions it has carried out. They have one operation and a guard. */
        int transactions;
        int probes;
        int connections;

        Server(String address, Cluster cluster, int roundTrip) {
            this.address = InetAddresses.forString(address);
            this.id = address.hashCode();
            this.cluster = cluster;
            this.roundTrip = roundTrip;
        }

        /** Starts it anew, as a member of this cluster. */
        void restart(Cluster next) {
            isDead = false;
            life++;
            cluster = next;
        }

        /** Returns the member that gets a new connection. */
        private Server accept() {
            connections++;
            if (balanced.isEmpty()) {
                return this;
            }
            Server next = balanced.remove();
            balanced.add(next);
            return next;
        }

        private String token() {
            return address + " " + life;
        }
    }

    /** @param hosts the servers of each name */
    SimulatedMembers(Timeline time, Random random, Executor client, Map<String, List<Server>> hosts) {
        this.time = time;
        this.random = random;
        this.client = client;
        this.hosts = hosts;
    }

    @Override
    public void resolve(URI name, Consumer<List<InetAddress>> to) {
        List<InetAddress> found = hosts.get(name.getHost()).stream().filter(server -> !server.isUnlisted)
                .map(server -> server.address).toList();
        long millis = hosts.get(name.getHost()).get(0).lookUp + random.nextLong(1, 20);
        time.after(millis, () -> later(() -> to.accept(found)));
    }

    @Override
    public Link link(URI name, InetAddress address) {
        return new SimulatedLink(hosts.get(name.getHost()), address);
    }

    @Override
    public void later(Runnable task) {
        client.execute(task);
    }

    /** One attempt to connect, and the connection that follows from it. */
    private static final class Socket {
        final Server server;
        final int life;
        Link.State state = Link.State.CONNECTING;
        boolean isBroken;

        Socket(Server server) {
            this.server = server;
            this.life = server.life;
        }

        boolean isReset() {
            return !isBroken && (server.isDead || server.life != life);
        }
    }

    private final class SimulatedLink implements Link {
        private final List<Server> named;
        private final InetAddress address;
        private final List<Consumer<Socket>> unsent = new ArrayList<>();
        /** Null while it is idle. */
        private Socket socket;

        /** @param named the servers that have a certificate for its name */
        SimulatedLink(List<Server> named, InetAddress address) {
            this.named = named;
            this.address = address;
        }

        @Override
        public State state() {
            if (socket != null && socket.state == State.READY && socket.isReset()) {
                socket = null;
            }
            return socket == null ? State.CONNECTING : socket.state;
        }

        @Override
        public <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Metadata headers, long millis,
                Consumer<EtcdResult<A>> to) {
            Call<A> call = new Call<>(to);
            time.after(millis, () -> call.end(null, Status.DEADLINE_EXCEEDED.withDescription("CallOptions deadline")));
            unsent.add(used -> send(used, call, request, headers));
            if (state() == State.CONNECTING && socket == null) {
                connect();
            }
            sendUnsent();
        }

        private void sendUnsent() {
            if (socket != null && socket.state != State.CONNECTING) {
                List.copyOf(unsent).forEach(call -> call.accept(socket));
                unsent.clear();
            }
        }

        private void connect() {
            Optional<Server> found = named.stream().filter(server -> server.address.equals(address)).findFirst();
            Server server = found.map(Server::accept).orElse(named.get(0));
            Socket fresh = new Socket(server);
            socket = fresh;
            if (found.isEmpty() || server.isDead || server.isCutOff) {
                time.after(server.isCutOff ? 2000 : trip(server), () -> settle(fresh, State.FAILED));
                return;
            }
            time.after(trip(server), () -> whenAwake(fresh, () -> time.after(
                    (server.handshakeTrips - 1L) * trip(server),
                    () -> settle(fresh, fresh.isReset() ? State.FAILED : State.READY))));
        }

        private void settle(Socket attempt, State outcome) {
            attempt.state = outcome;
            sendUnsent();
        }

        private long trip(Server server) {
            return server.roundTrip + random.nextInt(1, 3 + server.roundTrip / 10);
        }

        private void whenAwake(Socket used, Runnable action) {
            used.isBroken |= used.server.isCutOff;
            if (used.server.isPaused) {
                time.after(20, () -> whenAwake(used, action));
            } else if (!used.isBroken) {
                action.run();
            }
        }

        private <A> void send(Socket used, Call<A> call, Object request, Metadata headers) {
            if (used.state == State.FAILED) {
                call.end(null, Status.UNAVAILABLE.withDescription(used.server.connectError));
            } else if (!call.isOver) {
                call.isSent = true;
                time.after(trip(used.server) / 2, () -> whenAwake(used, () -> serve(used, call, request, headers)));
            }
        }

        @SuppressWarnings("unchecked") // each response belongs to its request
        private <A> void serve(Socket used, Call<A> call, Object request, Metadata headers) {
            Server server = used.server;
            long back = trip(server) / 2;
            if (used.isReset()) {
                time.after(back, () -> call.end(null, Status.UNAVAILABLE.withDescription("connection reset")));
            } else if (request instanceof LeaseKeepAliveRequest && server.losesRenewals) {
                return;
            } else if (server.isLearner) {
                Status status = Status.UNAVAILABLE.withDescription("etcdserver: rpc not supported for learner");
                time.after(back, () -> call.end(null, status));
            } else if (request instanceof AuthenticateRequest && server.rejectsThePassword) {
                time.after(back, () -> call.end(null, Status.INVALID_ARGUMENT.withDescription("wrong password")));
            } else if (request instanceof AuthenticateRequest) {
                A login = (A) AuthenticateResponse.newBuilder().setToken(server.token()).build();
                time.after(HASH_MILLIS + back, () -> call.end(login, Status.OK));
            } else if (lacksToken(server, request, headers)) {
                if (server.holdsOldTokensBack && headers.containsKey(TOKEN)) {
                    return;
                }
                Status status = server.isProxied ? Status.UNKNOWN : Status.UNAUTHENTICATED;
                String text = headers.containsKey(TOKEN) ? "invalid auth token" : "user name is empty";
                time.after(back, () -> call.end(null, status.withDescription("etcdserver: " + text)));
            } else {
                try {
                    A answer = (A) execute(server, request);
                    time.after(back, () -> call.end(answer, Status.OK));
                } catch (StatusException e) {
                    time.after(back, () -> call.end(null, e.getStatus()));
                }
            }
        }

        private static boolean lacksToken(Server server, Object request, Metadata headers) {
            boolean needsToken = server.needsLogin && !(request instanceof LeaseKeepAliveRequest);
            return needsToken && !server.token().equals(headers.get(TOKEN));
        }

        private Message execute(Server server, Object request) throws StatusException {
            EtcdModel data = server.cluster.data();
            Message response = (Message) data.execute(request, time.now());
            if (request instanceof TxnRequest transaction && transaction.getCompareCount() == 0) {
                server.probes++;
            } else if (request instanceof TxnRequest transaction && transaction.getSuccessCount() == 1
                    && ((TxnResponse) response).getSucceeded()) {
                server.transactions++;
            }
            ResponseHeader header = ResponseHeader.newBuilder().setClusterId(server.cluster.id())
                    .setMemberId(server.id).setRevision(data.revision()).build();
            return response.toBuilder().setField(response.getDescriptorForType().findFieldByName("header"), header)
                    .build();
        }

        /** As in gRPC, calls that wait for the handshake start another. */
        @Override
        public void reconnect() {
            socket = null;
            if (!unsent.isEmpty()) {
                connect();
            }
        }

        @Override
        public void close() {
            socket = null;
        }

        private final class Call<A> {
            private final Consumer<EtcdResult<A>> to;
            boolean isSent;
            boolean isOver;

            Call(Consumer<EtcdResult<A>> to) {
                this.to = to;
            }

            void end(A answer, Status status) {
                if (!isOver) {
                    isOver = true;
                    EtcdResult<A> result = new EtcdResult<>(address.getHostAddress(), answer, status, isSent);
                    later(() -> to.accept(result));
                }
            }
        }
    }
}
