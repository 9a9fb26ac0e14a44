package gcounter.services.hosts;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Resolves host names in the background, because a name server may take seconds. Any thread. */
public final class HostNames {
    /** The reason for the log when a name has no address. */
    public static final String UNKNOWN = "there is no host of that name";

    private static final Executor THREADS =
            Executors.newCachedThreadPool(new ThreadFactoryBuilder().setNameFormat("names").setDaemon(true).build());

    private HostNames() {
    }

    /** @param to receives the addresses on a background thread; none if the name is unknown */
    public static void resolve(String host, Consumer<List<InetAddress>> to) {
        THREADS.execute(() -> to.accept(addresses(host)));
    }

    private static List<InetAddress> addresses(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
