package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.TxnRequest;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serves {@code seq-kv} and {@code lin-kv} on etcd, both of them linearizable. A {@code cas} is one transaction.
 * One thread submits and drains, and owns all state.
 */
public final class EtcdStore implements Backend {
    private final EtcdOptions options;
    private final EtcdClient client;
    private final EtcdService service;
    private final SizeWatch size;
    private final Term term;
    private final Recovery recovery;
    private final Queue<Message> ready = new ArrayDeque<>();

    /**
     * @param waker wakes the thread that drains
     * @param log   receives the kind and the text of each log line
     */
    public EtcdStore(EtcdOptions options, Runnable waker, BiConsumer<String, String> log) {
        this.options = options;
        this.client = new EtcdClient(options, waker, log);
        KeyLeases leases = new KeyLeases(client, options.retention(), System::nanoTime, new SplittableRandom());
        this.term = new Term(client, leases::forgetUpTo, System::nanoTime, InstantSource.system(), log);
        this.size = new SizeWatch(client, System::nanoTime, log);
        this.recovery = new Recovery(client, client::store, options.prefix(), leases.life(), System::nanoTime, log);
        this.service = new EtcdService(client, options.prefix(), leases, term, recovery, ready::add, log);
    }

    /**
     * Opens the store, and closes it again.
     *
     * @return null if a member has answered, or else what the last one said
     */
    public static String problem(EtcdOptions options) {
        try (EtcdStore store = new EtcdStore(options, () -> { }, (kind, sentence) -> { })) {
            EtcdResult<?> last = store.client.ask(KVGrpc.getTxnMethod(), TxnRequest.getDefaultInstance());
            return last.answer() == null ? last.member() + " says: " + last.text() : null;
        }
    }

    /** The prefix of this cluster's keys. */
    private static ByteString first(EtcdOptions options) {
        return ByteString.copyFromUtf8(options.prefix());
    }

    @Override
    public Set<String> names() {
        return Set.of("seq-kv", "lin-kv");
    }

    /** Keeps the {@link Term} alive, and follows a {@link Recovery}. A daemon calls it once a second. */
    public void tick() {
        term.tick();
        recovery.pollIfDue();
    }

    /** See {@link Recovery#closedSeconds}. Any thread. */
    public long closedSeconds() {
        return recovery.closedSeconds();
    }

    /** See {@link Recovery#awaitsOtherNodes}. Any thread. */
    public boolean awaitsOtherNodes() {
        return recovery.awaitsOtherNodes();
    }

    /** See {@link StoreChoice#lacksCounter}. Any thread. */
    public boolean lacksCounter() {
        return client.lacksCounter();
    }

    /** See {@link Recovery#lacksGeneration}. Any thread. */
    public boolean lacksGeneration() {
        return recovery.lacksGeneration();
    }

    /** Returns the number of the {@link Term}, from 1 on, or {@link Term#LAPSED}. Any thread. */
    public int term() {
        return term.number();
    }

    /** How full etcd is, as it said within the last minute or so. Any thread. */
    public StoreSize size() {
        return size.latest();
    }

    /** How many members answer, but are refused because they hold a second copy or another store. Any thread. */
    public long refusedMembers() {
        return client.refusedMembers();
    }

    /** Returns {@link StoreName#UNKNOWN} until it has found a store id. Any thread. */
    public StoreName name() {
        return client.store().name();
    }

    @Override
    public void submit(Message request) {
        size.pollIfDue();
        service.submit(request);
    }

    @Override
    public int drain(Consumer<Message> to) {
        client.drain();
        if (term.isKept()) {
            recovery.pollIfDue();
        }
        int drained = ready.size();
        for (int i = 0; i < drained; i++) {
            to.accept(ready.remove());
        }
        return drained;
    }

    /** Tries to delete all keys if the options say so, and closes the connections. */
    @Override
    public void close() {
        if (options.erase() && client.store().isKnown()) {
            client.ask(KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.newBuilder().setKey(first(options))
                    .setRangeEnd(KeyRange.beyond(first(options))).build());
        }
        client.close();
    }
}
