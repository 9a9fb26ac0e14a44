package gcounter.daemon;

import com.google.common.net.HostAndPort;
import gcounter.daemon.server.DaemonOptions;
import gcounter.daemon.server.HttpRules;
import gcounter.daemon.server.Log;
import gcounter.daemon.store.MemoryStore;
import gcounter.daemon.store.Store;
import gcounter.services.Fixtures;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Daemons of one cluster, in this process, each with a store of its own in memory. Adds need no key. */
public final class Daemons implements Closeable {
    public static final Duration RETENTION = Duration.ofMinutes(10);
    private static final HostAndPort ANYWHERE = HostAndPort.fromParts("127.0.0.1", 0);

    final ConcurrentLinkedQueue<String> told = new ConcurrentLinkedQueue<>();
    private final Map<String, HostAndPort> addresses = new LinkedHashMap<>();
    private final Map<String, Daemon> daemons = new HashMap<>();
    private Credentials tls;
    private Function<Runnable, Store> store = waker -> new MemoryStore(RETENTION);
    private int clients = 50;
    private int idleSeconds = 60;
    private int drainSeconds;

    /** So many nodes, none of them started. */
    public Daemons(int nodes) {
        for (int i = 0; i < nodes; i++) {
            addresses.put("n" + i, Fixtures.freeAddress());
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

    public Daemons drain(int seconds) {
        drainSeconds = seconds;
        return this;
    }

    public Daemons store(Function<Runnable, Store> factory) {
        store = factory;
        return this;
    }

    public Daemons tls(Credentials credentials) {
        tls = credentials;
        return this;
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
        return start(node, "gcounter");
    }

    Daemon start(String node, String cluster) throws IOException {
        Map<String, HostAndPort> peers = new LinkedHashMap<>(addresses);
        HostAndPort own = peers.remove(node);
        HttpRules rules = new HttpRules(true, List.of());
        Daemon daemon = new Daemon(new DaemonOptions(node, cluster, peers, own, ANYWHERE, rules, ANYWHERE, tls,
                "memory", clients, 4096, idleSeconds, drainSeconds, 8),
                store, new Log(told::add, node),
                reason -> told.add(node + ": " + reason));
        daemon.start();
        daemons.put(node, daemon);
        return daemon;
    }

    /** Waits until the daemon with this HTTP address has claimed its slot. Until then, an add may time out. */
    static void awaitReady(HostAndPort http) {
        Await.value("a ready daemon", () -> Fixtures.metric(http, "ready"), ready -> ready == 1);
    }

    public void stop(String node) {
        daemons.remove(node).stop();
    }

    @Override
    public void close() {
        daemons.values().forEach(Daemon::stop);
    }
}
