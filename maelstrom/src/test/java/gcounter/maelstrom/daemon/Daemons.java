package gcounter.maelstrom.daemon;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.remote.Credentials;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Daemons of one cluster, in this process, each with a store of its own in memory. */
public final class Daemons implements Closeable {
    private static final HostAndPort ANYWHERE = HostAndPort.fromParts("127.0.0.1", 0);
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(ThreadLocalRandom.current().nextInt(12_000));

    final ConcurrentLinkedQueue<String> told = new ConcurrentLinkedQueue<>();
    private final Map<String, HostAndPort> addresses = new LinkedHashMap<>();
    private final Map<String, Daemon> daemons = new HashMap<>();
    private Credentials tls;
    private int clients = 50;
    private int idleSeconds = 60;

    /** So many nodes, none of them started. */
    public Daemons(int nodes) {
        for (int i = 0; i < nodes; i++) {
            addresses.put("n" + i, freeAddress());
        }
    }

    public Daemons clients(int most) {
        clients = most;
        return this;
    }

    public Daemons idle(int seconds) {
        idleSeconds = seconds;
        return this;
    }

    public Daemons tls(Credentials credentials) {
        tls = credentials;
        return this;
    }

    /** A free port on loopback. It is below the ephemeral range, and no other test gets it. */
    public static HostAndPort freeAddress() {
        while (true) {
            int port = 20_000 + NEXT_PORT.getAndIncrement() % 12_000;
            // One that listened would be inherited by processes that start right now, and keep the port until they run.
            try (Socket socket = new Socket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return HostAndPort.fromParts("127.0.0.1", port);
            } catch (IOException e) {
                // somebody has it: the next
            }
        }
    }

    public HostAndPort address(String node) {
        return addresses.get(node);
    }

    /** Where a daemon that was started answers to HTTP. */
    public HostAndPort http(String node) {
        return HostAndPort.fromParts("127.0.0.1", daemons.get(node).addresses().get(1).getPort());
    }

    /** Where it answers to monitors. */
    public HostAndPort health(String node) {
        return HostAndPort.fromParts("127.0.0.1", daemons.get(node).addresses().get(2).getPort());
    }

    /** Starts a daemon, which listens then. */
    public Daemon start(String node) throws IOException {
        Map<String, HostAndPort> peers = new LinkedHashMap<>(addresses);
        HostAndPort own = peers.remove(node);
        Daemon daemon = new Daemon(new DaemonOptions(node, peers, own, ANYWHERE, ANYWHERE, tls,
                "memory", clients, 4096, idleSeconds, 0, 8),
                waker -> new MemoryStore(Duration.ofMinutes(10)), MemoryStore.SERVICE, new Log(told::add, node),
                reason -> told.add(node + ": " + reason));
        daemon.start();
        daemons.put(node, daemon);
        return daemon;
    }

    public void stop(String node) {
        daemons.remove(node).stop();
    }

    @Override
    public void close() {
        daemons.values().forEach(Daemon::stop);
    }
}
