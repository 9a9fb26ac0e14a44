package gcounter.daemon.server;

import com.google.common.primitives.Bytes;
import gcounter.daemon.store.Store;
import gcounter.daemon.store.StoreName;
import gcounter.node.intake.Event;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.ByteBuilder;
import gcounter.services.json.Json;
import gcounter.services.message.Message;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries calls and answers between the flusher and the {@link Store}. It runs on one of the event loops. */
public final class StoreLink {
    private final EventExecutor loop;
    private final Store store;
    private final Consumer<Event> intake;
    private final Runnable serve;
    private final Consumer<String> useStore;
    /** The latest store that this link has announced to the flusher. */
    private StoreName announced = StoreName.UNKNOWN;
    /** The store that the flusher uses. */
    private volatile StoreName name = StoreName.UNKNOWN;

    /**
     * @param factory  creates the store, given the task that the store runs when answers are ready
     * @param intake   receives the answers
     * @param serve    gives the flusher a turn
     * @param useStore gets each store id in a turn of the flusher, before the first answer from that store
     */
    public StoreLink(EventExecutor loop, Function<Runnable, Store> factory, Consumer<Event> intake, Runnable serve,
            Consumer<String> useStore) {
        this.loop = loop;
        this.store = factory.apply(() -> execute(this::drain));
        this.intake = intake;
        this.serve = serve;
        this.useStore = useStore;
    }

    public Store store() {
        return store;
    }

    /** Call this before the first {@link #call}. */
    public void start() {
        execute(store::tick);
        loop.scheduleWithFixedDelay(Watchdog.vital(store::tick), 1, 1, TimeUnit.SECONDS);
    }

    /** Asks the store; see {@link gcounter.node.wire.Outbox#call}. Any thread. */
    void call(byte[] bodyStart, long messageId) {
        byte[] body = Bytes.concat(bodyStart, ByteBuilder.utf8(",\"msg_id\":" + messageId + '}'));
        execute(() -> {
            store.submit(new Message("", SeqKv.SERVICE, "", body));
            drain();
        });
    }

    /** Identifies the flusher's store, so that nodes on different ones don't mix. Any thread. */
    public StoreName name() {
        return name;
    }

    private void drain() {
        int answers = store.drain(this::answer);
        if (announceNewStore() || answers > 0) {
            serve.run();
        }
    }

    /** Tells the flusher if the store has changed, and returns whether it has. */
    private boolean announceNewStore() {
        StoreName next = store.name();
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
        loop.execute(store::close);
    }
}
