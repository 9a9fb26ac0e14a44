package gcounter.services.etcd;

import com.google.common.net.HostAndPort;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;

/**
 * Opens channels to etcd's members. gRPC rejects names with an underscore, which containers often have, because
 * {@link URI} does. Such a name goes through this resolver, which looks it up for each new connection. Stateless.
 */
final class MemberNames extends NameResolverProvider {
    private static final String SCHEME = "member";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new MemberNames());
    }

    static NettyChannelBuilder channel(HostAndPort address) {
        return address.getHost().contains("_") ? NettyChannelBuilder.forTarget(SCHEME + ":///" + address)
                : NettyChannelBuilder.forAddress(address.getHost(), address.getPort());
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 0;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        HostAndPort address = HostAndPort.fromString(target.getPath().substring(1));
        return new NameResolver() {
            /** The name that the member's certificate has to have. */
            @Override
            public String getServiceAuthority() {
                return address.getHost();
            }

            @Override
            public void start(Listener2 listener) {
                listener.onResult(ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(
                        List.of(new EquivalentAddressGroup(new InetSocketAddress(address.getHost(),
                                address.getPort()))))).build());
            }

            @Override
            public void shutdown() {
                // It holds nothing.
            }
        };
    }
}
