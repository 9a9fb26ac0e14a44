package gcounter.maelstrom.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import gcounter.maelstrom.cluster.net.Message;
import gcounter.maelstrom.cluster.service.Answers;
import gcounter.maelstrom.cluster.service.Backend;
import gcounter.maelstrom.cluster.service.KeyValueRequest;
import gcounter.maelstrom.cluster.service.ServiceException;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serves {@code seq-kv} and {@code lin-kv} on etcd, both of them linearizable. A {@code cas} is one transaction.
 *
 * <p>A request gets no reply if its outcome is unknown, if etcd can't be reached, or if its lease has expired. Its
 * sender then repeats it. One thread submits and drains, and owns all state.
 */
public final class EtcdStore implements Backend {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final EtcdOptions options;
    private final EtcdClient client;
    private final KeyLeases leases;
    private final SizeWatch size;
    private final BiConsumer<String, String> log;
    private final ByteString keysPrefix;
    private final Queue<Message> ready = new ArrayDeque<>();

    /**
     * @param waker wakes the thread that drains
     * @param log   receives the kind and the text of each log line
     */
    public EtcdStore(EtcdOptions options, Runnable waker, BiConsumer<String, String> log) {
        this.options = options;
        this.client = new EtcdClient(options, waker, log);
        this.leases = new KeyLeases(client, options.retention(), System::nanoTime);
        this.size = new SizeWatch(client, System::nanoTime, log);
        this.log = log;
        keysPrefix = ByteString.copyFromUtf8(options.prefix() + "keys/");
    }

    /**
     * Asks each member in turn for a linearizable read.
     *
     * @return null once one has answered, or what the last one said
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

    @Override
    public void submit(Message request) {
        size.look();
        JsonNode msgId = MissingNode.getInstance();
        try {
            ObjectNode body = (ObjectNode) JSON.readTree(request.body());
            JsonNode id = body.path("msg_id");
            msgId = id;
            ByteString prefix = ByteString.copyFromUtf8(options.prefix() + request.dest() + "/");
            Consumer<ObjectNode> to = answer -> ready.add(Answers.to(request, id, answer));
            if (body.path("type").asText().equals("read_all")) {
                new Listing(client, prefix, values -> to.accept(Answers.of("read_all_ok").set("value", values)),
                        result -> failed(result, to)).start();
            } else {
                send(new EtcdCall(prefix, keysPrefix, KeyValueRequest.of(body)), to);
            }
        } catch (ServiceException refusal) {
            ready.add(Answers.to(request, msgId, refusal.body()));
        } catch (IOException e) {
            ready.add(Answers.to(request, msgId, Answers.error(ServiceException.MALFORMED,
                    "the body can't be read as JSON")));
        }
    }

    private void send(EtcdCall call, Consumer<ObjectNode> to) {
        if (call.keys() == 0) {
            send(call, KeyLeases.NONE, to);
            return;
        }
        leases.take(call.keys(), lease -> {
            if (lease != KeyLeases.NONE) {
                send(call, lease, to);
            }
        });
    }

    /** @param lease keeps its keys */
    private void send(EtcdCall call, long lease, Consumer<ObjectNode> to) {
        client.call(KVGrpc.getTxnMethod(), call.transaction(lease), result -> {
            if (result.answer() != null) {
                try {
                    to.accept(call.answer(result.answer()));
                } catch (IOException e) {
                    log.accept("etcd answer", "What etcd answered makes no sense: " + e.getMessage() + ".");
                }
            } else {
                if (result.status().getCode() == Status.Code.NOT_FOUND) {
                    leases.forget(lease); // the repeated request gets a new lease
                }
                failed(result, to);
            }
        });
    }

    /** Replies with an error if etcd has refused the request. Other failures get no reply. */
    private static void failed(EtcdResult<?> result, Consumer<ObjectNode> to) {
        if (result.isRefused()) {
            to.accept(Answers.error(refusalCode(result.status().getCode()), "etcd: " + result.text()));
        }
    }

    private static int refusalCode(Status.Code code) {
        return code == Status.Code.INVALID_ARGUMENT ? ServiceException.MALFORMED : ServiceException.UNAVAILABLE;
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
