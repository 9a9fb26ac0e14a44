package gcounter.services.kv;

import com.google.common.base.Ticker;
import gcounter.node.wire.ErrorCode;
import gcounter.services.json.Json;
import gcounter.services.message.Message;
import gcounter.services.message.Staleness;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs Maelstrom's four services in memory. One thread only. */
public final class MemoryServices extends QueuedBackend {
    private final Map<String, Service> services;

    /** Keeps idempotency keys for ten minutes. */
    public MemoryServices(RandomGenerator random) {
        this(random, Duration.ofMinutes(10));
    }

    /** @param retention how long the stores keep idempotency keys */
    public MemoryServices(RandomGenerator random, Duration retention) {
        services = Map.of(
                "seq-kv", new Sequential(Sequential.STATES, retention, Ticker.systemTicker(), random),
                "lin-kv", new Sequential(1, retention, Ticker.systemTicker(), random),
                "lww-kv", new LastWriteWins(random),
                "lin-tso", new TimestampOracle());
    }

    @Override
    public Set<String> names() {
        return services.keySet();
    }

    @Override
    public void submit(Message request) {
        reply(answer(request));
    }

    /** Executes a request, and returns its reply or an error reply. */
    public Message answer(Message request) {
        JsonNode msgId = NullNode.getInstance();
        ObjectNode answer;
        Staleness staleness = null;
        try {
            ObjectNode body = (ObjectNode) Json.MAPPER.readTree(request.body());
            msgId = body.path("msg_id");
            Service service = services.get(request.dest());
            answer = service.handle(request.src(), body);
            staleness = service.staleness();
        } catch (ServiceException refusal) {
            answer = refusal.body();
        } catch (JacksonException _) {
            answer = Answers.error(ErrorCode.MALFORMED_REQUEST, "the body can't be read as JSON");
        }
        Message reply = Answers.to(request, msgId, answer);
        return staleness == null ? reply : reply.markedStale(staleness);
    }
}
