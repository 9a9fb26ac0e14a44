package gcounter.services.etcd;

import io.grpc.MethodDescriptor;
import java.util.function.Consumer;

/** The calls of etcd, served by its members or by a model of them. One thread calls, and receives the results. */
public interface Etcd {
    long NO_LEASE = 0;

    /** @param to receives the result once, after this method has returned */
    <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to);
}
