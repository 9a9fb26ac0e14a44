package gcounter.services.kv;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A plain model of Maelstrom's {@code seq-kv}: a ring of 32 complete states, and each client's last state. States are
 * numbered from 0, and the newest is the last in the ring.
 *
 * <p><b>An operation may be applied twice.</b> The first time is a trial on a copy of a random state, which may be old.
 * If the trial changes nothing, its answer stands, and that is how reads get stale. Otherwise its result is discarded,
 * because the past must not change. The operation then runs on the newest state, where it may have another outcome.
 */
final class RingOfStates implements Service {
    private static final int ROOM = 32;

    private final List<Map<JsonNode, JsonNode>> ring = new ArrayList<>(List.of(Map.of()));
    private final Map<String, Long> seen = new HashMap<>();
    private final RandomGenerator random;
    private long newest;

    RingOfStates(RandomGenerator random) {
        this.random = random;
    }

    @Override
    public ObjectNode handle(String client, ObjectNode body) throws ServiceException {
        long last = seen.getOrDefault(client, 0L);
        long picked = last + random.nextLong(newest - last + 1);
        Map<JsonNode, JsonNode> old = stateAt(picked);
        Map<JsonNode, JsonNode> trial = new HashMap<>(old);
        ObjectNode answer = apply(body, trial);
        if (trial.equals(old)) {
            seen.put(client, picked);
            return answer;
        }
        return applyToNewest(client, body);
    }

    /**
     * Counts back from the ring's end. A client may be so far behind that its state has left the ring. Maelstrom does
     * not check that, so the index wraps round, and the client gets a later state than the one that was picked. For
     * example, 33 states behind becomes 1 behind. Its next answer may then come from an older state.
     */
    private Map<JsonNode, JsonNode> stateAt(long number) {
        long behind = newest - number;
        return ring.get(Math.floorMod(ring.size() - 1 - behind, ring.size()));
    }

    private ObjectNode applyToNewest(String client, ObjectNode body) throws ServiceException {
        Map<JsonNode, JsonNode> state = new HashMap<>(stateAt(newest));
        ObjectNode answer = apply(body, state);
        ring.add(state);
        if (ring.size() > ROOM) {
            ring.remove(0);
        }
        newest++;
        seen.put(client, newest);
        return answer;
    }

    private static ObjectNode apply(ObjectNode body, Map<JsonNode, JsonNode> state) throws ServiceException {
        KeyValueRequest request = KeyValueRequest.of(body);
        KeyValueRequest.Effect effect = request.on(state.get(request.key()));
        if (effect.written() != null) {
            state.put(request.key(), effect.written());
        }
        return effect.answer();
    }
}
