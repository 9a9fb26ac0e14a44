package gcounter.services.etcd;

import com.google.common.net.InetAddresses;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Members of etcd behind links, on a fake clock. A connection takes round trips, and is lost with its handshake.
 * Times are milliseconds.
 */
final class SimulatedMembers implements EtcdNetwork {
    static final long CLUSTER = 0xC1;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final int HASH_MILLIS = 100;

    private final Timeline time;
    private final Random random;
    private final Executor client;
    private final Map<String, List<Server>> hosts;

    /** A member at an address, with the link to it. Tests change its fields. */
    static final class Server {
        final InetAddress address;
        long clusterId = CLUSTER;
        long memberId;
        int roundTrip;
        /** TCP and HTTP/2 take two; TLS takes two more. */
        int handshakeTrips = 2;
        boolean needsLogin;
        /** A proxy gives each error the code UNKNOWN. */
        boolean isProxied;
        boolean isDead;
        /** Its name no longer has its address. */
        boolean isUnlisted;
        boolean rejectsThePassword;
        /** It accepts connections, but answers only after its pause. */
        boolean isPaused;
        /** Packets to it vanish, and the connections that lose one stay silent for ever. */
        boolean isCutOff;
        /** Grows with each start, which ends all connections and tokens. */
        int life;
        int transactions;
        int probes;

        Server(int number, int roundTrip) {
            this("192.0.2.", number, roundTrip);
        }

        /** Returns the same member at its IPv6 address. */
        Server overIpv6() {
            return new Server("2001:db8::", (int) memberId - 1, roundTrip);
        }

        private Server(String network, int number, int roundTrip) {
            this.address = InetAddresses.forString(network + number);
            this.memberId = number + 1;
            this.roundTrip = roundTrip;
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
        time.after(random.nextInt(1, 20), () -> later(() -> to.accept(found)));
    }

    @Override
    public Link link(URI name, InetAddress address) {
        return new SimulatedLink(hosts.get(name.getHost()).stream().filter(server -> server.address.equals(address))
                .findFirst().orElseThrow());
    }

    @Override
    public void later(Runnable task) {
        client.execute(task);
    }

    @Override
    public void close() {
        // It holds nothing.
    }

    /** One attempt to connect, and the connection that follows from it. */
    private static final class Socket {
        Link.State state = Link.State.CONNECTING;
        int life;
        boolean isBroken;
    }

    private final class SimulatedLink implements Link {
        private final Server server;
        private final List<Consumer<Socket>> unsent = new ArrayList<>();
        /** Null while it is idle. */
        private Socket socket;

        SimulatedLink(Server server) {
            this.server = server;
        }

        @Override
        public State state() {
            if (socket != null && socket.state == State.READY && isReset(socket)) {
                socket = null;
            }
            return socket == null ? State.CONNECTING : socket.state;
        }

        private boolean isReset(Socket used) {
            return !used.isBroken && (server.isDead || server.life != used.life);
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
            Socket fresh = new Socket();
            socket = fresh;
            if (server.isDead || server.isCutOff) {
                time.after(server.isDead ? trip() : 2000, () -> settle(fresh, State.FAILED));
                return;
            }
            fresh.life = server.life;
            time.after(trip(), () -> whenAwake(fresh, () -> time.after((server.handshakeTrips - 1L) * trip(),
                    () -> settle(fresh, isReset(fresh) ? State.FAILED : State.READY))));
        }

        private void settle(Socket attempt, State outcome) {
            attempt.state = outcome;
            sendUnsent();
        }

        private long trip() {
            return server.roundTrip + random.nextInt(1, 3 + server.roundTrip / 10);
        }

        private void whenAwake(Socket used, Runnable action) {
            used.isBroken |= server.isCutOff;
            if (server.isPaused) {
                time.after(20, () -> whenAwake(used, action));
            } else if (!used.isBroken) {
                action.run();
            }
        }

        private <A> void send(Socket used, Call<A> call, Object request, Metadata headers) {
            if (used.state == State.FAILED) {
                call.end(null, Status.UNAVAILABLE.withDescription("nothing listens there"));
            } else if (!call.isOver) {
                call.isSent = true;
                time.after(trip() / 2, () -> whenAwake(used, () -> serve(used, call, request, headers)));
            }
        }

        @SuppressWarnings("unchecked") // each response belongs to its request
        private <A> void serve(Socket used, Call<A> call, Object request, Metadata headers) {
            ResponseHeader header = ResponseHeader.newBuilder().setClusterId(server.clusterId)
                    .setMemberId(server.memberId).build();
            long back = trip() / 2;
            if (isReset(used)) {
                time.after(back, () -> call.end(null, Status.UNAVAILABLE.withDescription("connection reset")));
            } else if (request instanceof AuthenticateRequest && server.rejectsThePassword) {
                time.after(back, () -> call.end(null, Status.INVALID_ARGUMENT.withDescription("wrong password")));
            } else if (request instanceof AuthenticateRequest) {
                A login = (A) AuthenticateResponse.newBuilder().setHeader(header).setToken(server.token()).build();
                time.after(HASH_MILLIS + back, () -> call.end(login, Status.OK));
            } else if (server.needsLogin && !server.token().equals(headers.get(TOKEN))) {
                Status status = server.isProxied ? Status.UNKNOWN : Status.UNAUTHENTICATED;
                String text = headers.containsKey(TOKEN) ? "invalid auth token" : "user name is empty";
                time.after(back, () -> call.end(null, status.withDescription("etcdserver: " + text)));
            } else if (request instanceof TxnRequest) {
                server.transactions++;
                time.after(back, () -> call.end((A) TxnResponse.newBuilder().setHeader(header).build(), Status.OK));
            } else {
                server.probes++;
                time.after(back, () -> call.end((A) RangeResponse.newBuilder().setHeader(header).build(), Status.OK));
            }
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
                    EtcdResult<A> result = new EtcdResult<>(server.address.getHostAddress(), answer, status, isSent);
                    later(() -> to.accept(result));
                }
            }
        }
    }
}
