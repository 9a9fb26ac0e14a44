package gcounter.services.hosts;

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
            Executors.newCachedThreadPool(Thread.ofPlatform().name("names").daemon().factory());

    private HostNames() {
    }

    /**
     * Looks a name up on a background thread. If no thread can start, as at a container's limit on processes, the
     * caller looks it up, because a link that gets no answer would never connect again.
     *
     * @param to receives the addresses on that thread; none if the name is unknown
     */
    public static void resolve(String host, Consumer<List<InetAddress>> to) {
        Runnable lookUp = () -> to.accept(addresses(host));
        try {
            THREADS.execute(lookUp);
        } catch (OutOfMemoryError noThread) {
            lookUp.run();
        }
    }

    private static List<InetAddress> addresses(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}
