package gcounter.daemon.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.primitives.Bytes;
import gcounter.node.intake.Event;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.ByteBuilder;
import gcounter.services.etcd.EtcdStore;
import gcounter.services.etcd.StoreName;
import gcounter.services.etcd.StoreSize;
import gcounter.services.etcd.Term;
import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The connection to the store that serves as seq-kv. It runs on one of the event loops. */
public final class StoreLink {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte[] READ_ALL = ByteBuilder.utf8("{\"type\":\"read_all\"");
    /** The message id of {@link #list}. The flusher's ids are positive. */
    private static final long LISTING_ID = 0;

    private final EventExecutor loop;
    private final String node;
    private final String service;
    private final Backend backend;
    private final Consumer<Event> intake;
    private final Runnable serve;
    private final BlockingQueue<JsonNode> listings = new LinkedBlockingQueue<>();

    /**
     * @param backendFactory creates the backend, given the callback that the backend runs when answers are ready
     * @param service        the name of the backend's service that serves as seq-kv
     * @param intake         receives the answers
     * @param serve          gives the flusher a turn
     */
    public StoreLink(EventExecutor loop, String node, Function<Runnable, Backend> backendFactory, String service,
            Consumer<Event> intake, Runnable serve) {
        this.loop = loop;
        this.node = node;
        this.service = service;
        this.backend = backendFactory.apply(() -> execute(this::drain));
        this.intake = intake;
        this.serve = serve;
    }

    /** Keeps etcd's {@link Term} alive from now on. Call this before the first {@link #call}. */
    public void start() {
        if (backend instanceof EtcdStore etcd) {
            execute(etcd::keepTerm);
            loop.scheduleWithFixedDelay(Watchdog.vital(etcd::keepTerm), 1, 1, TimeUnit.SECONDS);
        }
    }

    /** See {@link EtcdStore#term}. A store in memory has only one term. Any thread. */
    public int term() {
        return backend instanceof EtcdStore etcd ? etcd.term() : 1;
    }

    /** Asks the store; see {@link gcounter.node.wire.Outbox#call}. Any thread. */
    void call(byte[] bodyStart, long messageId) {
        byte[] body = Bytes.concat(bodyStart, ByteBuilder.utf8(",\"msg_id\":" + messageId + '}'));
        execute(() -> {
            backend.submit(new Message(node, service, "", body));
            drain();
        });
    }

    /** Reads all slots without the flusher. Returns nothing if they don't come in time. Blocks. */
    Optional<JsonNode> list(Duration timeout) {
        call(READ_ALL, LISTING_ID);
        try {
            return Optional.ofNullable(listings.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Whether the store can take more keys of adds. Etcd enforces its own quota. Any thread. */
    public boolean hasRoomForKeys() {
        return !(backend instanceof MemoryStore memory) || memory.hasRoomForKeys();
    }

    /** Identifies the store, so that nodes on different ones don't mix. Any thread. */
    public StoreName name() {
        return backend instanceof EtcdStore etcd ? etcd.name() : StoreName.UNKNOWN;
    }

    /** How full the store is. Any thread. */
    StoreSize size() {
        return backend instanceof EtcdStore etcd ? etcd.size() : StoreSize.UNKNOWN;
    }

    /** See {@link EtcdStore#refusedMembers}. Any thread. */
    long refusedMembers() {
        return backend instanceof EtcdStore etcd ? etcd.refusedMembers() : 0;
    }

    private void drain() {
        if (backend.drain(this::answer) > 0) {
            serve.run();
        }
    }

    private void answer(Message message) {
        try {
            Event.Answer answer = Event.Answer.of(SeqKv.SERVICE, JSON.readTree(message.body()));
            if (answer.inReplyTo() != LISTING_ID) {
                intake.accept(answer);
            } else if (answer.succeeded()) {
                listings.add(answer.value());
            }
        } catch (IOException e) {
            throw new IllegalStateException("the backend's answer is not JSON: " + message.text(), e);
        }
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
