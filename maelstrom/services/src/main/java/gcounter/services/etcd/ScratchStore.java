package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.kv.QueuedBackend;
import gcounter.services.message.Message;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serves {@code seq-kv} and {@code lin-kv} for one test, both of them linearizable. Closing it deletes all keys under
 * its prefix. One thread submits and drains.
 */
public final class ScratchStore extends QueuedBackend {
    private final ByteString prefix;
    private final EtcdClient client;
    private final EtcdService service;
    private final SizeWatch size;

    /** The parameters are those of {@link EtcdClient}. */
    public ScratchStore(EtcdOptions options, Runnable waker, BiConsumer<String, String> log) {
        prefix = ByteString.copyFromUtf8(options.prefix());
        client = new EtcdClient(options, waker, log);
        service = new EtcdService(client, options.prefix(), new RequestGate() { }, this::reply, log);
        size = new SizeWatch(client, System::nanoTime, log);
    }

    /** Returns null if a member answers, or else what the last one said. Blocks. */
    public static String problem(EtcdOptions options) {
        try (EtcdClient client = new EtcdClient(options, () -> { }, (kind, sentence) -> { })) {
            RequestOp read = EtcdCall.range(ByteString.copyFromUtf8(options.prefix())); // so that it needs permission
            EtcdResult<?> last = client.ask(KVGrpc.getTxnMethod(), TxnRequest.newBuilder().addSuccess(read).build());
            return last.answer() == null ? last.member() + " says: " + last.text() : null;
        }
    }

    @Override
    public Set<String> names() {
        return Set.of("seq-kv", "lin-kv");
    }

    @Override
    public void submit(Message request) {
        size.pollIfDue();
        service.submit(request);
    }

    @Override
    public int drain(Consumer<Message> to) {
        client.drain();
        return super.drain(to);
    }

    @Override
    public void close() {
        if (client.store().isKnown()) {
            client.ask(KVGrpc.getDeleteRangeMethod(),
                    DeleteRangeRequest.newBuilder().setKey(prefix).setRangeEnd(KeyRange.beyond(prefix)).build());
        }
        client.close();
    }
}
