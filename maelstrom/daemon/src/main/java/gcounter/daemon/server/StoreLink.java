package gcounter.daemon.server;

import com.google.common.primitives.Bytes;
import gcounter.daemon.store.EtcdStore;
import gcounter.daemon.store.StoreName;
import gcounter.daemon.store.Term;
import gcounter.node.intake.Event;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.ByteBuilder;
import gcounter.services.etcd.StoreSize;
import gcounter.services.json.Json;
import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The connection to the store that serves as seq-kv. It runs on one of the event loops. */
public final class StoreLink implements StoreState {
    private final EventExecutor loop;
    private final String node;
    private final String service;
    private final Backend backend;
    private final Consumer<Event> intake;
    private final Runnable serve;
    private final Consumer<String> useStore;
    /** The latest store that this link has announced to the flusher. */
    private StoreName announced = StoreName.UNKNOWN;
    /** The store that the flusher uses. */
    private volatile StoreName name = StoreName.UNKNOWN;

    /**
     * @param backendFactory creates the backend, given the callback that the backend runs when answers are ready
     * @param service        the name of the backend's service that serves as seq-kv
     * @param intake         receives the answers
     * @param serve          gives the flusher a turn
     * @param useStore       gets each store id in a turn of the flusher, before the first answer from that store
     */
    public StoreLink(EventExecutor loop, String node, Function<Runnable, Backend> backendFactory, String service,
            Consumer<Event> intake, Runnable serve, Consumer<String> useStore) {
        this.loop = loop;
        this.node = node;
        this.service = service;
        this.backend = backendFactory.apply(() -> execute(this::drain));
        this.intake = intake;
        this.serve = serve;
        this.useStore = useStore;
    }

    /** Keeps etcd's {@link Term} alive from now on. Call this before the first {@link #call}. */
    public void start() {
        if (backend instanceof EtcdStore etcd) {
            execute(etcd::tick);
            loop.scheduleWithFixedDelay(Watchdog.vital(etcd::tick), 1, 1, TimeUnit.SECONDS);
        }
    }

    @Override
    public int term() {
        return backend instanceof EtcdStore etcd ? etcd.term() : 1;
    }

    @Override
    public long closedSeconds() {
        return backend instanceof EtcdStore etcd ? etcd.closedSeconds() : 0;
    }

    @Override
    public boolean lacksCounter() {
        return backend instanceof EtcdStore etcd && etcd.lacksCounter();
    }

    @Override
    public boolean lacksGeneration() {
        return backend instanceof EtcdStore etcd && etcd.lacksGeneration();
    }

    @Override
    public boolean awaitsOtherNodes() {
        return backend instanceof EtcdStore etcd && etcd.awaitsOtherNodes();
    }

    /** Asks the store; see {@link gcounter.node.wire.Outbox#call}. Any thread. */
    void call(byte[] bodyStart, long messageId) {
        byte[] body = Bytes.concat(bodyStart, ByteBuilder.utf8(",\"msg_id\":" + messageId + '}'));
        execute(() -> {
            backend.submit(new Message(node, service, "", body));
            drain();
        });
    }

    @Override
    public boolean hasRoomForKeys() {
        return !(backend instanceof MemoryStore memory) || memory.hasRoomForKeys();
    }

    /** Identifies the flusher's store, so that nodes on different ones don't mix. Any thread. */
    public StoreName name() {
        return name;
    }

    @Override
    public StoreSize size() {
        return backend instanceof EtcdStore etcd ? etcd.size() : StoreSize.UNKNOWN;
    }

    @Override
    public long refusedMembers() {
        return backend instanceof EtcdStore etcd ? etcd.refusedMembers() : 0;
    }

    private void drain() {
        int answers = backend.drain(this::answer);
        if (announceNewStore() || answers > 0) {
            serve.run();
        }
    }

    /** Tells the flusher if the store has changed, and returns whether it has. */
    private boolean announceNewStore() {
        StoreName next = backend instanceof EtcdStore etcd ? etcd.name() : StoreName.UNKNOWN;
        if (next.equals(announced)) {
            return false;
        }
        announced = next;
        intake.accept(new Event.Task(() -> {
            useStore.accept(next.id());
            name = next;
        }));
        return true;
    }

    private void answer(Message message) {
        announceNewStore();
        intake.accept(Event.Answer.of(SeqKv.SERVICE, Json.MAPPER.readTree(message.body())));
    }

    /** Runs a task on the loop, unless the daemon has ended. */
    private void execute(Runnable task) {
        if (!loop.isShuttingDown()) {
            loop.execute(Watchdog.vital(task));
        }
    }

    public void close() {
        loop.execute(backend::close);
    }
}
