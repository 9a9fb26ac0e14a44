package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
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
    private final Queue<Message> ready = new ArrayDeque<>();

    /**
     * @param waker wakes the thread that drains
     * @param log   receives the kind and the text of each log line
     */
    public EtcdStore(EtcdOptions options, Runnable waker, BiConsumer<String, String> log) {
        this.options = options;
        this.client = new EtcdClient(options, waker, log);
        KeyLeases leases = new KeyLeases(client, options.retention(), System::nanoTime);
        this.size = new SizeWatch(client, System::nanoTime, log);
        this.service = new EtcdService(client, options.prefix(), leases, ready::add, log);
    }

    /**
     * Asks for a linearizable read.
     *
     * @return null if a member has answered, or else what the last one said
     */
    public static String problem(EtcdOptions options) {
        try (EtcdClient client = new EtcdClient(options, () -> { }, (kind, sentence) -> { })) {
            EtcdResult<?> last = client.ask(KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(first(options))
                    .setRangeEnd(KeyRange.beyond(first(options))).setLimit(1).build());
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

    /** How full etcd is, as it said within the last minute or so. Any thread. */
    public StoreSize size() {
        return size.latest();
    }

    /** Returns the id of etcd's cluster, as etcdctl prints it; empty until that is known. Any thread. */
    public String clusterId() {
        long id = client.clusterId();
        return id == Member.UNKNOWN_ID ? "" : Long.toHexString(id);
    }

    @Override
    public void submit(Message request) {
        size.look();
        service.submit(request);
    }

    @Override
    public int drain(Consumer<Message> to) {
        client.drain();
        int drained = ready.size();
        for (int i = 0; i < drained; i++) {
            to.accept(ready.remove());
        }
        return drained;
    }

    /** Tries to delete all keys if the options say so, and closes the connections. */
    @Override
    public void close() {
        if (options.erase()) {
            client.ask(KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.newBuilder().setKey(first(options))
                    .setRangeEnd(KeyRange.beyond(first(options))).build());
        }
        client.close();
    }
}
