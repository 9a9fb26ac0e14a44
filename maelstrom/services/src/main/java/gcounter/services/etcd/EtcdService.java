package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.node.wire.ErrorCode;
import gcounter.services.etcd.RequestGate.Leases;
import gcounter.services.json.Json;
import gcounter.services.kv.Answers;
import gcounter.services.kv.KeyValueRequest;
import gcounter.services.kv.ServiceException;
import gcounter.services.message.Message;
import io.etcd.jetcd.api.KVGrpc;
import io.grpc.Status;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Carries out key-value requests on etcd, and makes their replies. A request gets no reply if its outcome is unknown,
 * if etcd can't be reached, or if the {@link RequestGate} holds it back. Its sender then repeats it. Runs on the
 * client's thread.
 */
public final class EtcdService {
    private final Etcd client;
    private final String clusterPrefix;
    private final ByteString keysPrefix;
    private final RequestGate gate;
    private final Consumer<Message> replies;
    private final BiConsumer<String, String> log;

    /** @param log receives the kind and the text of each log line */
    public EtcdService(Etcd client, String clusterPrefix, RequestGate gate, Consumer<Message> replies,
            BiConsumer<String, String> log) {
        this.client = client;
        this.clusterPrefix = clusterPrefix;
        this.keysPrefix = ByteString.copyFromUtf8(clusterPrefix + "keys/");
        this.gate = gate;
        this.replies = replies;
        this.log = log;
    }

    public void submit(Message request) {
        JsonNode msgId = MissingNode.getInstance();
        try {
            ObjectNode body = (ObjectNode) Json.MAPPER.readTree(request.body());
            JsonNode id = body.path("msg_id");
            msgId = id;
            ByteString prefix = ByteString.copyFromUtf8(clusterPrefix + request.dest() + "/");
            Consumer<ObjectNode> to = answer -> replies.accept(Answers.to(request, id, answer));
            if (body.path("type").asString("").equals("read_all")) {
                list(prefix, to);
            } else {
                send(new EtcdCall(prefix, keysPrefix, KeyValueRequest.of(body)), to);
            }
        } catch (ServiceException refusal) {
            replies.accept(Answers.to(request, msgId, refusal.body()));
        } catch (JacksonException _) {
            replies.accept(Answers.to(request, msgId, Answers.error(ErrorCode.MALFORMED_REQUEST,
                    "the body can't be read as JSON")));
        }
    }

    private void list(ByteString prefix, Consumer<ObjectNode> to) {
        if (gate.allowsListings()) {
            new Listing(client, prefix, values -> to.accept(Answers.of("read_all_ok").set("value", values)),
                    result -> failed(result, to)).start();
        }
    }

    private void send(EtcdCall call, Consumer<ObjectNode> to) {
        if (call.keys() == 0) {
            send(call, Leases.NONE, to);
        } else {
            gate.admit(call.keys(), leases -> send(call, leases, to));
        }
    }

    private void send(EtcdCall call, Leases leases, Consumer<ObjectNode> to) {
        client.call(KVGrpc.getTxnMethod(), call.transaction(leases), result -> {
            if (result.answer() != null) {
                try {
                    to.accept(call.answer(result.answer()));
                } catch (IOException e) {
                    log.accept("etcd answer", "What etcd answered makes no sense: " + e.getMessage() + ".");
                }
            } else {
                if (EtcdError.of(result.status()).text().equals(EtcdError.LEASE_NOT_FOUND)) {
                    gate.onExpired(leases);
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
        return code == Status.Code.INVALID_ARGUMENT ? ErrorCode.MALFORMED_REQUEST : ErrorCode.TEMPORARILY_UNAVAILABLE;
    }
}
