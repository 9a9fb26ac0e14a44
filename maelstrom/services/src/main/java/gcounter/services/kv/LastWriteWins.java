package gcounter.services.kv;

import gcounter.node.wire.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code lww-kv}: an eventually consistent store with two replicas. Before each request, a random replica is merged
 * into a random replica, and the write with the later Lamport time wins. Then a random replica answers. There is no
 * {@code create_if_not_exists}.
 *
 * <p>This follows Maelstrom's documentation. Maelstrom's code discards each merge, so its replicas never converge.
 */
final class LastWriteWins implements Service {
    private final List<Replica> replicas = List.of(new Replica(), new Replica());
    private final RandomGenerator random;

    LastWriteWins(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public ObjectNode handle(String client, ObjectNode body) throws ServiceException {
        KeyValueRequest request = KeyValueRequest.of(body.without("create_if_not_exists"));
        if (!request.keys().isEmpty()) {
            throw new ServiceException(ErrorCode.NOT_SUPPORTED,
                    "lww-kv can't keep keys of adds: its replicas would not agree on which are known");
        }
        Replica source = any();
        any().merge(source);
        return any().handle(request);
    }

    private Replica any() {
        return replicas.get(random.nextInt(replicas.size()));
    }

    private record Stamped(long time, JsonNode value) {
    }

    private static final class Replica {
        private final Map<JsonNode, Stamped> values = new HashMap<>();
        private long clock;

        ObjectNode handle(KeyValueRequest request) {
            Stamped current = values.get(request.key());
            KeyValueRequest.Effect effect = request.on(current == null ? null : current.value);
            if (effect.written() != null) {
                values.put(request.key(), new Stamped(clock++, effect.written()));
            } else if (current != null && request.kind() == KeyValueRequest.Kind.CAS) {
                // Maelstrom's lww-kv prints the expected value in another way than its other stores.
                return KeyValueRequest.mismatch(current.value, ClojureText.plain(request.from()));
            }
            return effect.answer();
        }

        /** The source wins if two writes have the same time. */
        void merge(Replica source) {
            if (source == this) {
                return;
            }
            clock = Math.max(clock, source.clock);
            source.values.forEach((key, theirs) ->
                    values.merge(key, theirs, (ours, same) -> same.time >= ours.time ? same : ours));
        }
    }
}
