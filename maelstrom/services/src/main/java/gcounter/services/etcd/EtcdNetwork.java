package gcounter.services.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;

/**
 * The way to etcd's members: gRPC, or a simulation. It decides nothing. The client's thread calls it, and receives each
 * result later.
 */
public interface EtcdNetwork {
    /** The connection to one address. It connects when a call needs it. */
    interface Link {
        /** Whether a call would go out at once, wait for a handshake, or fail because the last attempt has. */
        enum State { READY, CONNECTING, FAILED }

        State state();

        /** @param millis the deadline, which includes the time to connect */
        <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Metadata headers, long millis,
                Consumer<EtcdResult<A>> to);

        /** Gives up the connection or its handshake, so that further calls use a new one. */
        void reconnect();

        /** Calls in flight fail. */
        void close();
    }

    /** @param to receives the addresses of the name's host; none if it is unknown */
    void resolve(URI name, Consumer<List<InetAddress>> to);

    /** @param name has the port, and the host that a certificate has to name */
    Link link(URI name, InetAddress address);

    /** Runs a task on the client's thread, after the current one. */
    void later(Runnable task);
}
